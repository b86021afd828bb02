// The engine's first step: converts manifests, an overrides file, a tempo.yaml or Helm values into
// one common form. It is the only step that depends on the kind of input.
#pragma once

#include <vector>
#include "check/resolve/resolved.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::check {

// Helm values files are merged in order; other files are resolved one by one. The policy is used
// only to find the data keys that hold Tempo's files, and to decide whether namespaces matter.
[[nodiscard]] ResolvedInputs resolve(const policy::Policy& policy, const CheckOptions& options,
                                     std::vector<NamedText> texts);

}  // namespace tempo_admission::check
