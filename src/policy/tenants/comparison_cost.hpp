// What the judges charge for: instructions, measured with callgrind and rounded up.
#pragma once

#include <cstdint>

namespace tempo_admission::policy {

// To compare a stored tenant with the new one, or with the defaults, and each of its fields.
inline constexpr std::uint64_t for_tenant = 4000;
inline constexpr std::uint64_t for_field = 1500;
// To report that a name, a limit or a value is not allowed.
inline constexpr std::uint64_t for_finding = 5000;

inline constexpr const char* comparing = "comparing the tenants";  // what yaml::too_costly() says

}  // namespace tempo_admission::policy
