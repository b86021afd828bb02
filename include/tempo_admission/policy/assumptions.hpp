// These functions tell what a policy assumes about a Tempo and its files. They serve code that
// builds or reads a Setup, which describes the files and flags that one Tempo runs with.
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

// Returns one version of Tempo for each rule that may select the object with the setup's
// tempo.yaml. Without such a rule, returns the version that the policy's `tempo` section chooses.
[[nodiscard]] std::vector<ChosenVersion> config_versions(const Policy& policy, const Setup& setup,
                                                         const Terms& terms,
                                                         const kube::PlannedObject& object = {},
                                                         std::string_view namespace_name = {});

// Returns whether Tempo runs with -config.expand-env, or nullopt if that is not known.
[[nodiscard]] std::optional<bool> expands_env(const Policy& policy, const Setup& setup,
                                              const Terms& terms);

// Returns the first key of each rule for this format that is not off, in policy order.
[[nodiscard]] std::vector<std::string> keys_for(const Policy& policy, TextFormat format);

// Returns whether some rule refuses an overrides file that has no entry.
[[nodiscard]] bool requires_an_entry(const Policy& policy);

// Returns false if every namespace that is not exempt gets the same answer.
[[nodiscard]] bool tells_namespaces_apart(const Policy& policy);

[[nodiscard]] bool exempts_namespace(const Policy& policy, std::string_view name);

}  // namespace tempo_admission::policy
