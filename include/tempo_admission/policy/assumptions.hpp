// To check tempo.yaml, the program needs facts that are not in the file, such as Tempo's version.
// These functions return the policy's assumptions about such facts. Some also use two other
// sources:
//   - `Setup`: the image, flags and files of one Tempo installation, from its manifests;
//   - `Terms`: the user's command-line options, such as Tempo's version.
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
// because each rule can specify a version. If no rule applies, returns a single version.
//
// The last two arguments give the name, labels and namespace of the ConfigMap that will hold
// tempo.yaml. They decide which rules apply. Leave any of the three empty if it is unknown; it then
// matches every rule.
[[nodiscard]] std::vector<ChosenVersion> choose_config_versions(
    const Policy& policy, const Setup& setup, const Terms& terms,
    const kube::PlannedObject& config_map = {}, std::string_view namespace_name = {});

// Returns whether Tempo runs with -config.expand-env, or nullopt if that is not known.
[[nodiscard]] std::optional<bool> expands_env(const Policy& policy, const Setup& setup,
                                              const Terms& terms);

// Returns the ConfigMap keys under which the policy expects a kind of file, such as
// "overrides.yaml" for the per-tenant overrides. The result has the first key of each active rule
// for that `format`, in the policy's order.
[[nodiscard]] std::vector<std::string> list_expected_config_map_keys(const Policy& policy,
                                                                     TextFormat format);

// Returns, for each active rule for `format`, the first of the rule's keys that exists in the
// ConfigMap's `data`.
[[nodiscard]] std::vector<std::string> list_expected_keys_in_config_map(
    const Policy& policy, TextFormat format, const kube::Object& config_map);

// Returns whether some rule requires the tenant "*" in Tempo's file of per-tenant overrides. Even
// an empty file breaks such a rule.
[[nodiscard]] bool requires_wildcard_tenant(const Policy& policy);

// Returns whether the policy lists the namespace as exempt from its rules.
[[nodiscard]] bool exempts_namespace(const Policy& policy, std::string_view name);

}  // namespace tempo_admission::policy
