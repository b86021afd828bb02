// Judges texts that were handed in, whatever they are: manifests, an overrides file, a tempo.yaml
// or Helm values. Knows nothing of how they were read or how results are printed.
#pragma once

#include <string>
#include <vector>

#include "check/run/checker.hpp"
#include "check/run/release.hpp"
#include "tempo_admission/check/endpoints.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/result.hpp"

namespace tempo_admission::check {

// A run that is not finished: findings about several objects are added when all texts are known.
struct Judged : CheckRun {
  RenderedObjects objects;
  Releases releases;
};

// Adds what is found in these texts: Helm values are merged in their order, anything else is judged
// text by text, for the installations of the options.
void check_texts(const CheckOptions& options, std::vector<NamedText> texts, Checker& checker,
                 Judged& judged);

// Notes the gateways that these texts have, for others that are checked one by one
// afterwards. Returns their Services and ServiceMonitors.
RenderedObjects note_objects(const CheckOptions& options, const std::vector<NamedText>& texts,
                             Checker& checker);

// Adds what was found in other texts.
void add(Judged others, Judged& judged);

}  // namespace tempo_admission::check
