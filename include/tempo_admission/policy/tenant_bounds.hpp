// The numbers between which a policy keeps each tenant's limits, for a report that draws them. No
// verdict rests on these.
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
  double number = 0;  // in bytes, nanoseconds or pieces
  std::string text;   // as the policy writes it, such as "30MB"
};

// The strictest of all limits on one field, whatever their modes are.
struct NumericBounds {
  std::optional<NumericBound> min;
  std::optional<NumericBound> max;
};

// By the field's path in a tenant's entry. A limit on retention is at compaction.block_retention.
using BoundsByField = std::map<std::string, NumericBounds, std::less<>>;

// Returns the bounds of each of the tenants, whose overrides are in the ConfigMap `holder`. The
// namespace is empty if it is not known.
[[nodiscard]] std::map<std::string, BoundsByField> compute_tenant_bounds(
    const Policy& policy, const std::vector<std::string>& tenants,
    const kube::PlannedObject& holder, std::string_view namespace_name,
    std::chrono::sys_seconds now);

// Returns whether Tempo takes a 0 in this field of a tenant to mean that there is no limit.
[[nodiscard]] bool is_unlimited_at_zero(std::string_view path);

}  // namespace tempo_admission::policy
