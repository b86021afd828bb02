// Resolves what others make of what people write: Tempo's charts of Helm values, and tempo-operator
// of its resources.
#pragma once

#include <string>
#include <vector>
#include "check/resolve/resolved.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::check {

// Adds one batch for all releases of the values, which are merged in their order.
void resolve_values(const policy::Policy& policy, const CheckOptions& options,
                    const std::vector<NamedText>& values, ResolvedInputs& resolved);

// Whether the text may have a TempoStack or TempoMonolithic.
[[nodiscard]] inline bool mentions_operator(const std::string& text) {
  return text.find("tempo.grafana.com/") != std::string::npos;
}

// Adds a batch with the files that tempo-operator would write for the resources in a manifest.
void resolve_operator_resources(const policy::Policy& policy, const CheckOptions& options,
                                const NamedText& manifest, ResolvedInputs& resolved);

}  // namespace tempo_admission::check
