// Converts a setting to a `Limit`, which has its value both as human-readable text and as JSON.
#pragma once

#include <string_view>
#include "tempo_admission/check/tenant_limits.hpp"
#include "tempo_admission/tempo/setting.hpp"

namespace tempo_admission::check {

// Converts the setting of the tenant limit at `path` to a `Limit`, without filling in its location.
// The result is unknown if the setting is unknown. It is also unknown for a mapping or a list of
// mappings, of which the setting holds only a digest.
[[nodiscard]] Limit limit_from_setting(std::string_view path, const tempo::Setting& setting);

// Like limit_from_setting(), for a retention, which may be unlimited.
[[nodiscard]] Limit retention_from_setting(tempo::Setting setting);

inline constexpr std::string_view retention_limit = "compaction.block_retention";

}  // namespace tempo_admission::check
