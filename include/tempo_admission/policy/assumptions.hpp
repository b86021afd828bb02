// To check tempo.yaml, the program needs facts that are not in the file, such as Tempo's version.
// These functions tell what the policy assumes about such facts. Some also consult two other
// sources:
//   - a Setup has what the manifests show of one Tempo: its image, flags and files;
//   - Terms have what the user states on the command line, such as Tempo's version.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/kube/planned_object.hpp"
#include "tempo_admission/policy/chosen_version.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/policy/text_format.hpp"

namespace tempo_admission::policy {

// Returns the versions of Tempo for which tempo.yaml is checked: one for each rule that may apply,
// because each rule can name its own version. If no rule applies, returns a single version.
//
// The last two arguments describe the ConfigMap that will hold tempo.yaml: its name and labels, and
// its namespace. They decide which rules apply. An empty part is unknown, and excludes no rule.
[[nodiscard]] std::vector<ChosenVersion> choose_config_versions(
    const Policy& policy, const Setup& setup, const Terms& terms,
    const kube::PlannedObject& config_map = {}, std::string_view namespace_name = {});

// Returns whether Tempo runs with -config.expand-env, or nullopt if that is not known.
[[nodiscard]] std::optional<bool> expands_env(const Policy& policy, const Setup& setup,
                                              const Terms& terms);

// Returns the ConfigMap keys under which the policy expects a kind of file, such as
// "overrides.yaml" for the per-tenant overrides. The result has one key for each active rule of
// that `format`, in the policy's order. If a rule lists several keys, the first is its main key.
[[nodiscard]] std::vector<std::string> list_primary_data_keys(const Policy& policy,
                                                              TextFormat format);

// The same for a ConfigMap: of each rule, the first key that its `data` has.
[[nodiscard]] std::vector<std::string> list_present_data_keys(const Policy& policy,
                                                              TextFormat format,
                                                              const kube::Object& config_map);

// Returns whether some rule requires the tenant "*" in Tempo's file of per-tenant overrides. Even
// an empty file breaks such a rule.
[[nodiscard]] bool requires_wildcard_tenant(const Policy& policy);

// Returns whether the policy lists the namespace as exempt from its rules.
[[nodiscard]] bool exempts_namespace(const Policy& policy, std::string_view name);

}  // namespace tempo_admission::policy
