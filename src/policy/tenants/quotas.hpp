// A quota is a limit on how much a tenant may send: its rate, burst, live traces, trace size or
// series. Lowering one is always an improvement.
#pragma once

#include <string_view>

#include "tempo_admission/tempo/effective_config.hpp"

namespace tempo_admission::policy {

inline constexpr std::string_view rate_path = "ingestion.rate_limit_bytes";
inline constexpr std::string_view burst_path = "ingestion.burst_size_bytes";

// Returns false for any other field. An omitted value is 0. Where 0 means no limit, it is the
// highest value, and so is a negative one.
[[nodiscard]] bool lowers_quota(std::string_view path, long double before, long double after);

// The same for a field of tempo.yaml, which is a quota only below overrides.defaults.
[[nodiscard]] bool lowers_default_quota(std::string_view path, const tempo::EffectiveConfig& before,
                                        const tempo::EffectiveConfig& after);

}  // namespace tempo_admission::policy
