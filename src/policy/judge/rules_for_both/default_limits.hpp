// A policy can limit the values in a tenant's entry of the overrides file, such as the ingestion
// rate. This header checks the settings that could bypass those limits: the defaults in tempo.yaml,
// Tempo's flags, and Tempo's API for overrides.
#pragma once

#include <vector>

#include "policy/judge/files/files_of_write.hpp"
#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission::policy {

// Checks the defaults, flags and overrides API of the Tempo installation to which the reviewed
// ConfigMap belongs.
//
// Returns the findings as one Decision for each rule, for the caller to merge. A rule can have
// findings without selecting the ConfigMap. For example, a rule may select only the ConfigMap with
// the overrides, and still limit the defaults in the ConfigMap with tempo.yaml.
[[nodiscard]] std::vector<Decision> check_default_limits(FilesOfWrite& files);

}  // namespace tempo_admission::policy
