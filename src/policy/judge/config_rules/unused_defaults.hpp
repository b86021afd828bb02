// Determines whether one of the tenants' defaults in tempo.yaml may apply to no tenant at all.
#pragma once

#include <string_view>

#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/readings.hpp"

namespace tempo_admission::policy {

// Returns true if a flag or the overrides file may replace the default at `path` for all tenants,
// for example with the wildcard entry "*". An unknown overrides file is assumed to do so.
[[nodiscard]] bool may_be_unused_default(std::string_view path, const ReadConfig& config,
                                         const ConfigMapUnderRule& config_map);

}  // namespace tempo_admission::policy
