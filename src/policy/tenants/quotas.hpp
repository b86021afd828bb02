// A quota is a limit on how much a tenant may send: its rate, burst, live traces, trace size or
// series. Lowering one is always an improvement.
#pragma once

#include <string_view>

#include "tempo_admission/tempo/effective_config.hpp"

namespace tempo_admission::policy {

inline constexpr std::string_view rate_path = "ingestion.rate_limit_bytes";
inline constexpr std::string_view burst_path = "ingestion.burst_size_bytes";

// Returns whether the field at `path` is a quota, and `after` is stricter than `before`. Pass 0 for
// an omitted value. For a field in which 0 means "no limit", 0 and negative values count as the
// highest value.
[[nodiscard]] bool lowers_quota(std::string_view path, long double before, long double after);

// Like lowers_quota(), but `path` is a field of tempo.yaml. Only the tenants' defaults, below
// overrides.defaults, count as quotas there.
[[nodiscard]] bool lowers_default_quota(std::string_view path, const tempo::EffectiveConfig& before,
                                        const tempo::EffectiveConfig& after);

}  // namespace tempo_admission::policy
