// Timestamps of RFC 3339, as Go's time.RFC3339 parses them, and dates. Pure: any thread may call
// these.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <string_view>

namespace tempo_admission {

// Accepts "2027-01-01T00:00:00Z" and "2027-01-01T00:00:00.5+02:00"; fractions are truncated.
// nullopt if not valid; leap seconds are not.
[[nodiscard]] std::optional<std::chrono::sys_seconds> parse_rfc3339(std::string_view text);

// Writes "2027-01-01T00:00:00Z".
[[nodiscard]] std::string rfc3339_text(std::chrono::sys_seconds time);

// Accepts "2027-03-31"; nullopt if there is no such day.
[[nodiscard]] std::optional<std::chrono::sys_days> parse_date(std::string_view text);

}  // namespace tempo_admission
