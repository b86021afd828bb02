// Computes the minimum and maximum that a policy allows for each tenant's limits, so that a report
// can draw them. No verdict depends on these values.
#pragma once

#include <chrono>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/kube/planned_object.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::policy {

struct NumericBound {
  double number = 0;  // In bytes or nanoseconds, or a plain count.
  std::string text;   // The bound as written in the policy, such as "30MB".
};

// The highest `min` and the lowest `max` that the policy sets for one field, in any mode.
struct NumericBounds {
  std::optional<NumericBound> min;
  std::optional<NumericBound> max;
};

// Maps a field's path within a tenant's entry to its bounds. Retention limits are listed under
// compaction.block_retention.
using BoundsByField = std::map<std::string, NumericBounds, std::less<>>;

// Returns the bounds for each of the tenants, whose overrides are in `config_map`. `namespace_name`
// is empty if it is not known.
[[nodiscard]] std::map<std::string, BoundsByField> compute_tenant_bounds(
    const Policy& policy, const std::vector<std::string>& tenants,
    const kube::PlannedObject& config_map, std::string_view namespace_name,
    std::chrono::sys_seconds now);

// Returns whether Tempo treats 0 in this per-tenant field as "no limit".
[[nodiscard]] bool is_unlimited_at_zero(std::string_view path);

}  // namespace tempo_admission::policy
