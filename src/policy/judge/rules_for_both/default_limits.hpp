// A policy can limit the values in a tenant's entry of the overrides file, such as the ingestion
// rate. This header checks the settings that could bypass those limits: the defaults in tempo.yaml,
// Tempo's flags, and Tempo's API for overrides.
#pragma once

#include <vector>

#include "policy/judge/checked_files.hpp"
#include "policy/verdict/rule_result.hpp"

namespace tempo_admission::policy {

// Checks the defaults, flags and overrides API of the Tempo installation to which the reviewed
// ConfigMap belongs.
//
// Returns one result for each rule that has findings. A rule can have
// findings without selecting the ConfigMap. For example, a rule may select only the ConfigMap with
// the overrides, and still limit the defaults in the ConfigMap with tempo.yaml.
[[nodiscard]] std::vector<RuleResult> check_default_limits(const CheckedFiles& checked);

}  // namespace tempo_admission::policy
