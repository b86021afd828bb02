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

// The hint of yaml/too-costly if the file was read to its end, so that rewriting it would not help.
inline constexpr const char* hint_on_costly_policy =
    "the policy's checks need more work than it allows; raise textLimits.steps in the policy, or "
    "give it fewer rules, limits and tenant names";

}  // namespace tempo_admission::policy
