// What a policy assumes about a Tempo and its files, for those who make a setup or read one.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/kube/planned_object.hpp"
#include "tempo_admission/policy/chosen_version.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/policy/text_format.hpp"

namespace tempo_admission::policy {

// The version that each rule chooses which may select the object with the setup's tempo.yaml.
// Without such a rule, the one that the policy's `tempo` section chooses. Never empty.
[[nodiscard]] std::vector<ChosenVersion> config_versions(const Policy& policy, const Setup& setup,
                                                         const Terms& terms,
                                                         const kube::PlannedObject& object = {},
                                                         std::string_view namespace_name = {});

// Whether Tempo runs with -config.expand-env; nullopt if nobody says it.
[[nodiscard]] std::optional<bool> expands_env(const Policy& policy, const Setup& setup,
                                              const Terms& terms);

// The first key of each rule for this format that is not off, in policy order.
[[nodiscard]] std::vector<std::string> keys_for(const Policy& policy, TextFormat format);

// Whether some rule refuses an overrides file that has no entry.
[[nodiscard]] bool requires_an_entry(const Policy& policy);

// False if every namespace that is not exempt gets the same answer.
[[nodiscard]] bool tells_namespaces_apart(const Policy& policy);

[[nodiscard]] bool exempts_namespace(const Policy& policy, std::string_view name);

}  // namespace tempo_admission::policy
