// These functions give the mode (off, audit, warn or enforce) that applies in each namespace. A
// ceiling is the strictest mode that a rule may have there. Returned references live as long as the
// policy.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"

namespace tempo_admission::policy {

// This is one entry of the policy's `namespaceModes`.
struct NamespaceMode {
  std::vector<std::string> namespaces;  // These are globs.
  Mode mode = Mode::enforce;
};

[[nodiscard]] const std::vector<NamespaceMode>& namespace_modes(const Policy& policy);

// Returns the mode of the first entry that matches, or enforce if none does, or the name is empty.
[[nodiscard]] Mode ceiling_in(const Policy& policy, std::string_view namespace_name);

// Returns the mode of the first entry with "*", or enforce.
[[nodiscard]] Mode ceiling_of_unlisted(const Policy& policy);

// Returns the same rules at the same indices, with every mode under that namespace's ceiling. The
// result has no `namespaceModes` of its own.
[[nodiscard]] const Policy& in_namespace(const Policy& policy, std::string_view namespace_name);
// This overload takes the request's namespace. If that is only a guess, no mode is lowered.
[[nodiscard]] const Policy& in_namespace(const Policy& policy, const Question& question);
[[nodiscard]] const Policy& without_namespace_modes(const Policy& policy);

// Returns the policy as a webhook with this --mode applies it.
[[nodiscard]] Policy capped_at(Mode ceiling, const Policy& policy);

// Returns the strictest mode of anything that can refuse or patch, ignoring `namespaceModes`.
[[nodiscard]] Mode strictest_mode(const Policy& policy);
// Returns the highest ceiling of any namespace that these globs may match. An empty list
// stands for all namespaces.
[[nodiscard]] Mode highest_ceiling(const Policy& policy,
                                   const std::vector<std::string>& namespaces);
// Returns the strictest mode that applies in some namespace.
[[nodiscard]] Mode effective_mode(const Policy& policy);

}  // namespace tempo_admission::policy
