// The rate and the burst, without which Tempo refuses spans. The same facts hold for a tenant's
// entry and for the defaults.
#pragma once

#include <array>
#include <string>
#include <string_view>

#include "tempo/schema/schema.hpp"
#include "tempo_admission/tempo/field.hpp"
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::tempo {

inline constexpr std::string_view burst_size_path = "ingestion.burst_size_bytes";

// Returns the rate and the burst, in that order.
[[nodiscard]] const std::array<const FieldSpec*, 2>& required_rate_limits();

// Returns whether the field, which may be null, holds an integer above 0.
[[nodiscard]] bool is_positive(const Field* field);

// Returns whether the rate or the burst is a written 0. A negative number stops the tenant too, but
// it is usually meant as "unlimited".
[[nodiscard]] bool is_stopped_on_purpose(const Tenant& tenant);

// Returns what happens if the rate or the burst is not above 0, as a clause of a message.
[[nodiscard]] std::string describe_refusal(bool has_burst);

}  // namespace tempo_admission::tempo
