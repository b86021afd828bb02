// Builds tables of each tenant's effective Tempo limits, such as its ingestion rate, together with
// the minimum and maximum that the policy allows. Formatting the tables is left to the caller.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/resolved_installation.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/tenant_bounds.hpp"

namespace tempo_admission::check {

struct LimitWithPolicyBounds {
  enum class RangeStatus : std::uint8_t { within, above_max, below_min };

  std::string text;  // such as "30 MB/s", "unlimited" or "unknown"
  // The value in the same unit as `bounds`. It is infinite if Tempo applies no limit.
  std::optional<double> number;
  policy::NumericBounds bounds = {};

  [[nodiscard]] RangeStatus range_status() const {
    if (number && bounds.max && *number > bounds.max->number) return RangeStatus::above_max;
    if (number && bounds.min && *number < bounds.min->number) return RangeStatus::below_min;
    return RangeStatus::within;
  }
};

struct TenantLimitsRow {
  // The tenant ID, with credentials redacted. "*" stands for all tenants without their own entry.
  std::string name;
  std::vector<LimitWithPolicyBounds> limits = {};  // in the order of BoundedTable::fields
};

// The limits of all tenants of one Tempo installation.
struct BoundedTable {
  Place place;
  std::set<std::string> notes;  // why a limit is unknown or does not take effect
  // The table's columns, as field paths: the numeric `main_limits`, followed by every other field
  // for which the policy sets a minimum or maximum.
  std::vector<std::string> fields = {};
  std::vector<TenantLimitsRow> tenants = {};
  std::string name = {};  // The name of the Helm release, or else of a workload. It may be empty.
  std::string namespace_name = {};  // empty if unknown
  bool is_rate_per_distributor = false;
};

// Returns one table for each installation. Names and values that come from a Secret are left out.
[[nodiscard]] std::vector<BoundedTable> bounded_limits(
    const policy::Policy& policy, const CheckOptions& options,
    const std::vector<ResolvedInstallation>& tempos);

}  // namespace tempo_admission::check
