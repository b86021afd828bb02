// Checks `maxChange`, the percentage by which one write may change a tenant's field. A larger
// change passes if a limit calls for it. For example, a stored 100 may drop to a new max of 10 at
// once, because every smaller step would still break that max.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "policy/model/text_rule.hpp"
#include "policy/tenants/tenant_fields.hpp"

namespace tempo_admission::policy {

// Holds the limits of one tenant that concern one field.
struct FieldLimits {
  std::vector<const Limit*> written;
  // These can refuse a write. A bound cannot if its finding is suppressed, or only a warning.
  std::vector<const Limit*> refusing;
};

// Returns whether the field changes by more than the percentage, without regard to any limit.
[[nodiscard]] bool exceeds_percentage(const MaximumChange& max_change, const TenantFields& before,
                                      const TenantFields& after);

// Decides on a change for which exceeds_percentage() is true. Returns a hint on what to write
// instead, or nullopt if the field's limits justify the change.
[[nodiscard]] std::optional<std::string> step_in_place_of(const MaximumChange& max_change,
                                                          const TenantFields& before,
                                                          const TenantFields& after,
                                                          const FieldLimits& field_limits);

}  // namespace tempo_admission::policy
