// The webhook reviews Services, ConfigMaps, Secrets, workloads and the resources of tempo-operator.
// These two functions pass a request to the checks for its kind of object. They do no I/O, so the
// caller first asks which ConfigMaps to fetch, fetches them, and then asks for the decision.
#pragma once

#include <string>
#include <vector>

#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"

namespace tempo_admission::admission {

// Returns the names of the ConfigMaps to fetch, such as those that a Deployment mounts. The most
// important name comes first, and names may repeat.
[[nodiscard]] std::vector<std::string> config_maps_wanted_for(const policy::Policy& policy,
                                                              const policy::Question& question);

// Decides whether the write is allowed, and with which warnings and patch. An object of an unknown
// kind is allowed unchanged.
[[nodiscard]] policy::Decision decide_any_kind(const policy::Policy& policy,
                                               const policy::Question& question);

}  // namespace tempo_admission::admission
