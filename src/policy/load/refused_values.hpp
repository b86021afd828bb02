// The values below `policy` that the chart refuses, although a policy can be made of them.
#pragma once

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::policy {

// They are warnings, because `serve` takes such values without Helm.
void add_refused_values(const yaml::Value& policy_values, Diagnostics& warnings);

}  // namespace tempo_admission::policy
