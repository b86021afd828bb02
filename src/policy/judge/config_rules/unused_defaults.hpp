// Determines whether a default limit in tempo.yaml may apply to no tenant at all.
#pragma once

#include <string_view>

#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/readings.hpp"

namespace tempo_admission::policy {

// Returns true if a flag or an entry of the overrides file may replace the default at `path` for
// all tenants. An overrides file that is not known may have such an entry.
[[nodiscard]] bool may_be_unused_default(std::string_view path, const ReadConfig& config,
                                         const ConfigMapUnderRule& config_map);

}  // namespace tempo_admission::policy
