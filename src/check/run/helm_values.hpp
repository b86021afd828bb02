// Judges the files that others make of what people write: Tempo's charts of Helm values, and
// tempo-operator of its resources.
#pragma once

#include <string>
#include <vector>

#include "check/run/text_check.hpp"

namespace tempo_admission::check {

// Adds what is found in all values, merged in their order, and for which charts they were read.
void check_helm_values(const CheckOptions& options, const std::vector<NamedText>& values,
                       Checker& checker, Judged& judged);

// Whether the text may have a TempoStack or TempoMonolithic.
[[nodiscard]] inline bool mentions_operator(const std::string& text) {
  return text.find("tempo.grafana.com/") != std::string::npos;
}
// Adds what is found in the files that tempo-operator would write for the resources in a manifest.
void check_operator_objects(const CheckOptions& options, const NamedText& manifest,
                            Checker& checker, Judged& judged);

}  // namespace tempo_admission::check
