// Resolves inputs from which a tool generates Tempo's files: Helm values, and the resources of
// tempo-operator.
#pragma once

#include <string>
#include <vector>
#include "check/resolve/resolved.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::check {

// Merges the values files in order, and adds one batch for all releases in them.
void resolve_helm_values(const policy::Policy& policy, const CheckOptions& options,
                         const std::vector<NamedText>& values, ResolvedInputs& resolved);

// A cheap test for whether the text may contain a TempoStack or TempoMonolithic.
[[nodiscard]] inline bool mentions_operator(const std::string& text) {
  return text.find("tempo.grafana.com/") != std::string::npos;
}

// Adds a batch with the files that tempo-operator would write for the resources in a manifest.
void resolve_operator_resources(const policy::Policy& policy, const CheckOptions& options,
                                const NamedText& manifest, ResolvedInputs& resolved);

}  // namespace tempo_admission::check
