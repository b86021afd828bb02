// The limits that each tenant gets, beside the bounds that the policy sets for them. Knows nothing
// of output formats.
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

struct BoundedLimit {
  enum class RangeStatus : std::uint8_t { within, above_max, below_min };

  std::string text;              // such as "30 MB/s", "unlimited" or "unknown"
  std::optional<double> number;  // in the unit of the bounds; infinite if there is no limit
  policy::NumericBounds bounds = {};

  [[nodiscard]] RangeStatus range_status() const {
    if (number && bounds.max && *number > bounds.max->number) return RangeStatus::above_max;
    if (number && bounds.min && *number < bounds.min->number) return RangeStatus::below_min;
    return RangeStatus::within;
  }
};

struct BoundedTenant {
  std::string name;                       // without credentials; "*" is for all others
  std::vector<BoundedLimit> limits = {};  // one for each field of the table
};

// The tenants of one Tempo.
struct BoundedTable {
  Place place;
  std::set<std::string> notes;  // why something is unknown, or is not in force
  // The paths of the main limits, and of all other fields that the policy bounds.
  std::vector<std::string> fields = {};
  std::vector<BoundedTenant> tenants = {};
  std::string name = {};            // of the release, or else of a workload; it may be empty
  std::string namespace_name = {};  // empty: not known
  bool is_rate_per_distributor = false;
};

// The tables have no name and no value from a Secret.
[[nodiscard]] std::vector<BoundedTable> bounded_limits(
    const policy::Policy& policy, const CheckOptions& options,
    const std::vector<ResolvedInstallation>& tempos);

}  // namespace tempo_admission::check
