// Converts a setting to a `Limit`, which has its value both as human-readable text and as JSON.
#pragma once

#include <string_view>
#include "tempo_admission/check/tenant_limits.hpp"
#include "tempo_admission/tempo/setting.hpp"

namespace tempo_admission::check {

// Converts the setting of the limit at `path`, without filling in its location. The result is
// unknown if the setting is unknown, or holds only the digest of a mapping or a list of mappings.
[[nodiscard]] Limit limit_from_setting(std::string_view path, const tempo::Setting& setting);

// Like limit_from_setting(), for a retention, which may be unlimited.
[[nodiscard]] Limit retention_from_setting(tempo::Setting setting);

inline constexpr std::string_view retention_limit = "compaction.block_retention";

}  // namespace tempo_admission::check
