// These functions tell what a policy assumes about a Tempo and its files, such as the version for
// which tempo.yaml is checked. Two other sources can have a say:
//   - a Setup has what the manifests show of one Tempo: its image, flags and files;
//   - Terms have what the user states on the command line, such as Tempo's version.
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

// Returns the versions of Tempo for which tempo.yaml is checked: one for each rule that may apply,
// because each rule can name its own version. If no rule applies, returns a single version.
//
// Rules select ConfigMaps by name, labels and namespace. `config_map` has the name and labels that
// a chart will give to the ConfigMap with tempo.yaml. Whatever is left empty in the last two
// arguments is not known, and excludes no rule.
[[nodiscard]] std::vector<ChosenVersion> config_versions(const Policy& policy, const Setup& setup,
                                                         const Terms& terms,
                                                         const kube::PlannedObject& config_map = {},
                                                         std::string_view namespace_name = {});

// Returns whether Tempo runs with -config.expand-env, or nullopt if that is not known.
[[nodiscard]] std::optional<bool> expands_env(const Policy& policy, const Setup& setup,
                                              const Terms& terms);

// Returns the keys of a ConfigMap's data under which the policy expects this kind of file, such as
// "overrides.yaml". Each active rule gives its main key, which is the first that it lists. The keys
// are in the order of the rules.
[[nodiscard]] std::vector<std::string> main_keys_for(const Policy& policy, TextFormat format);

// Returns whether some rule requires the tenant "*" in Tempo's file of per-tenant overrides. Even
// an empty file breaks such a rule.
[[nodiscard]] bool requires_wildcard_tenant(const Policy& policy);

// Returns whether some rule for Tempo's files applies only in certain namespaces.
[[nodiscard]] bool tells_namespaces_apart(const Policy& policy);

// Returns whether the policy lists the namespace as exempt from its rules.
[[nodiscard]] bool exempts_namespace(const Policy& policy, std::string_view name);

}  // namespace tempo_admission::policy
