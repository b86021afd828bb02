// A tenant's limit in the units that people read, and as JSON.
#pragma once

#include <string_view>
#include "tempo_admission/check/tenant_limits.hpp"
#include "tempo_admission/tempo/setting.hpp"

namespace tempo_admission::check {

// The limit at this path with the value of the setting, and without a place. It is unknown if the
// setting is, or has only the digest of a map or a list of blocks.
[[nodiscard]] Limit limit_from_setting(std::string_view path, const tempo::Setting& setting);

// The same for a retention, which may be unlimited.
[[nodiscard]] Limit retention_from_setting(tempo::Setting setting);

inline constexpr std::string_view retention_limit = "compaction.block_retention";

}  // namespace tempo_admission::check
