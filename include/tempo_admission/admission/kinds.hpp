// Hands each reviewed object to the checks for its kind. Both functions are pure.
#pragma once

#include <string>
#include <vector>

#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"

namespace tempo_admission::admission {

// Returns the names of the stored ConfigMaps that decide_any_kind() would use, the most important
// first. Names may repeat.
[[nodiscard]] std::vector<std::string> config_maps_wanted_for(const policy::Policy& policy,
                                                              const policy::Question& question);

// An object of a kind that no rule knows is allowed unchanged.
[[nodiscard]] policy::Decision decide_any_kind(const policy::Policy& policy,
                                               const policy::Question& question);

}  // namespace tempo_admission::admission
