// The first step: makes one value of manifests, an overrides file, a tempo.yaml or Helm values.
// The ways in differ only here.
#pragma once

#include <vector>
#include "check/resolve/resolved.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::check {

// Helm values are merged in their order; any other text stands for itself. The policy only says
// under which keys objects hold Tempo's files, and whether namespaces matter.
[[nodiscard]] ResolvedInputs resolve(const policy::Policy& policy, const CheckOptions& options,
                                     std::vector<NamedText> texts);

}  // namespace tempo_admission::check
