// A policy can set `maxChange`, the percentage by which one write may change a field of a Tempo
// tenant. With 50%, a rate of 100 may go to 150, but not to 400.
//
// The policy can also put "limits" on the field, such as a min or a max. A larger change passes if
// a limit calls for it. For example, a stored 100 may drop to a new max of 10 at once, because
// every smaller step would still break that max.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "policy/model/text_rule.hpp"
#include "policy/tenants/tenant_fields.hpp"

namespace tempo_admission::policy {

// Holds the policy's limits on one field of one tenant, in full and in a reduced form.
struct FieldLimits {
  // These are the limits as the policy states them.
  std::vector<const Limit*> written;
  // The same limits, reduced to the constraints that can refuse a write. For example, a max is left
  // out if exceeding it only causes a warning.
  std::vector<const Limit*> refusing;
};

// Returns whether the field changes by more than `maxChange` allows. `max_change` has the field's
// path and the allowed percentage. `before` and `after` are the tenant's stored and new fields. The
// field's min and max are not considered.
[[nodiscard]] bool exceeds_percentage(const MaximumChange& max_change, const TenantFields& before,
                                      const TenantFields& after);

// Call this only if exceeds_percentage() is true. Returns nullopt if the field's limits justify the
// large change. Otherwise it returns a hint on what to write instead, such as "change it in several
// steps, first to 150".
[[nodiscard]] std::optional<std::string> step_in_place_of(const MaximumChange& max_change,
                                                          const TenantFields& before,
                                                          const TenantFields& after,
                                                          const FieldLimits& field_limits);

}  // namespace tempo_admission::policy
