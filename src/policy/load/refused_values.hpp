// Finds values below `policy` that the Helm chart rejects, even though they yield a valid policy.
#pragma once

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::policy {

// Reports unknown keys and values of the wrong type. These are only warnings, because `serve`
// accepts such values when it reads them without Helm.
void warn_of_values_refused_by_helm(const yaml::Value& policy_values, Diagnostics& warnings);

}  // namespace tempo_admission::policy
