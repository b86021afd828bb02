// Each rule of a policy has a mode: off < audit < warn < enforce. The policy's list
// `namespaceModes` gives namespaces a "ceiling", which caps the mode of every rule there. This list
// enforces the policy only in staging:
//
//   - {namespaces: [staging], mode: enforce}
//   - {namespaces: ["*"], mode: audit}
//
// The references that these functions return live as long as the policy.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"

namespace tempo_admission::policy {

// This is one entry of the policy's `namespaceModes`.
struct NamespaceMode {
  std::vector<std::string> namespaces;  // Globs that match namespace names.
  Mode mode = Mode::enforce;
};

[[nodiscard]] const std::vector<NamespaceMode>& namespace_modes(const Policy& policy);

// Returns the strictest mode that a rule may have in this namespace. That is the mode of the first
// matching entry in `namespaceModes`. Returns `enforce` if no entry matches or the name is empty.
[[nodiscard]] Mode max_mode_in_namespace(const Policy& policy, std::string_view namespace_name);

// Returns the strictest mode that a rule may have in a namespace that is not listed in
// `namespaceModes`. That is the mode of the entry for "*", or `enforce` without such an entry.
[[nodiscard]] Mode ceiling_of_unlisted(const Policy& policy);

// Returns the policy as it applies in the namespace, with every mode capped at the namespace's
// entry in `namespaceModes`. The rules keep their indices. The result has no `namespaceModes`.
[[nodiscard]] const Policy& in_namespace(const Policy& policy, std::string_view namespace_name);
// Returns the policy as it applies in the namespace of the question's request. If the namespace is
// unknown, as it can be for a file that is checked outside a cluster, no mode is lowered.
[[nodiscard]] const Policy& in_namespace(const Policy& policy, const Question& question);
// Returns the policy as if it had no `namespaceModes`.
[[nodiscard]] const Policy& without_namespace_modes(const Policy& policy);

// Returns a copy of the policy with every mode capped at `ceiling`, as the server's flag --mode
// does.
[[nodiscard]] Policy capped_at(Mode ceiling, const Policy& policy);

// Returns the strictest mode among all rules and checks of the policy, ignoring `namespaceModes`.
[[nodiscard]] Mode strictest_mode(const Policy& policy);
// Returns the strictest mode that `namespaceModes` allows in any namespace that these globs may
// match. An empty list means all namespaces.
[[nodiscard]] Mode max_mode_in_any_namespace(const Policy& policy,
                                             const std::vector<std::string>& namespaces);
// Returns the strictest mode that is left in any namespace once `namespaceModes` is applied.
[[nodiscard]] Mode effective_mode(const Policy& policy);

}  // namespace tempo_admission::policy
