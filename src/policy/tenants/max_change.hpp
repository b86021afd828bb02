// Decides whether a number of a tenant may change by so much in one write. A limit wins over
// `maxChange`, because the two together could leave a tenant no value to go to.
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
  // These are the same limits without the demands that a suppression or a severity waives.
  std::vector<const Limit*> refusing;
};

// Returns whether the field changes by more than the percentage, without regard to any limit.
[[nodiscard]] bool exceeds_percentage(const MaximumChange& max_change, const TenantFields& before,
                                      const TenantFields& after);

// Requires exceeds_percentage(). Returns the hint for the refusal, or nullopt if the change passes
// because of a limit.
[[nodiscard]] std::optional<std::string> step_in_place_of(const MaximumChange& max_change,
                                                          const TenantFields& before,
                                                          const TenantFields& after,
                                                          const FieldLimits& field_limits);

}  // namespace tempo_admission::policy
