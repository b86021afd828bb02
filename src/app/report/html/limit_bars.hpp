// Draws the Tempo limits of each tenant as bars, with a mark at the maximum that the policy allows.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "app/report/html/markup.hpp"
#include "tempo_admission/check/bounded_limits.hpp"

namespace tempo_admission::app {

inline constexpr const char* bar_legend =
    "Bars show settings, not usage. The mark on a bar is the cap. A grey bar has no cap, and only "
    "compares the tenants.";

[[nodiscard]] bool has_limit_outside_policy_bounds(const check::TenantLimitsRow& tenant);
[[nodiscard]] bool has_known_limit(const check::TenantLimitsRow& tenant);

// Draws the bars for one installation. Bars for the same limit use the same scale, unless the
// policy sets a maximum, which then determines the scale. The table must outlive this object.
class LimitBars {
 public:
  explicit LimitBars(const check::BoundedTable& table);

  // Each bar has its own title, so that the bars can wrap on a phone.
  [[nodiscard]] Html render_tenant(const check::TenantLimitsRow& tenant) const;
  [[nodiscard]] Html render_table(const std::vector<const check::TenantLimitsRow*>& tenants) const;

 private:
  [[nodiscard]] std::string column_title(std::size_t column) const;

  const check::BoundedTable& table_;
  std::vector<double> column_maxima_;  // the largest finite number of each column, and at least 1
};

}  // namespace tempo_admission::app
