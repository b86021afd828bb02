#include "app/report/html/limit_bars.hpp"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <string>
#include <vector>

#include "app/report/html/markup.hpp"
#include "tempo_admission/check/bounded_limits.hpp"
#include "tempo_admission/check/tenant_limits.hpp"

namespace tempo_admission::app {
namespace {

using check::BoundedTable;
using check::LimitWithPolicyBounds;
using check::TenantLimitsRow;
using RangeStatus = LimitWithPolicyBounds::RangeStatus;

// report.css draws the mark for the policy's maximum at this fraction of the bar's full width.
constexpr double cap_mark_position = 0.6;

// The text repeats the meaning of the bar's colour, for printouts and for colour-blind readers.
std::string describe_policy_bounds(const LimitWithPolicyBounds& limit) {
  const auto& [min, max] = limit.bounds;
  if (limit.range_status() == RangeStatus::above_max) return "above the cap of " + max->text;
  if (limit.range_status() == RangeStatus::below_min) return "below the minimum of " + min->text;
  if (min && max) return min->text + " to " + max->text;
  if (max) return "cap " + max->text;
  return min ? "minimum " + min->text : "";
}

Html render_bar(const LimitWithPolicyBounds& limit, double largest_in_column) {
  if (!limit.number) return {};
  const auto& cap = limit.bounds.max;
  if (cap && cap->number > 0)
    return {"span class='bar capped'",
            Html::bar_fill(cap_mark_position * *limit.number / cap->number)};
  return {"span class=bar", Html::bar_fill(*limit.number / largest_in_column)};
}

Html value_with_bar(const LimitWithPolicyBounds& limit, double largest_in_column) {
  Html content = Html(limit.text) + render_bar(limit, largest_in_column);
  if (const std::string bounds = describe_policy_bounds(limit); !bounds.empty())
    content += Html("small", bounds);
  if (limit.range_status() != RangeStatus::within) return {"div class=bad", content};
  return limit.number ? Html("div", content) : Html("div class=quiet", content);
}

}  // namespace

bool has_limit_outside_policy_bounds(const TenantLimitsRow& tenant) {
  return std::ranges::any_of(tenant.limits, [](const LimitWithPolicyBounds& limit) {
    return limit.range_status() != RangeStatus::within;
  });
}

bool has_known_limit(const TenantLimitsRow& tenant) {
  return std::ranges::any_of(
      tenant.limits, [](const LimitWithPolicyBounds& limit) { return limit.number.has_value(); });
}

LimitBars::LimitBars(const BoundedTable& table)
    : table_(table), column_maxima_(table.fields.size(), 1) {
  for (const TenantLimitsRow& tenant : table.tenants)
    for (std::size_t column = 0; column < column_maxima_.size(); ++column)
      if (const auto number = tenant.limits[column].number; number && std::isfinite(*number))
        column_maxima_[column] = std::max(column_maxima_[column], *number);
}

Html LimitBars::render_tenant(const TenantLimitsRow& tenant) const {
  Html bars;
  for (std::size_t column = 0; column < column_maxima_.size(); ++column)
    bars += Html("div", Html("small", column_title(column)) +
                            value_with_bar(tenant.limits[column], column_maxima_[column]));
  return {"div class=bars", bars};
}

Html LimitBars::render_table(const std::vector<const TenantLimitsRow*>& tenants) const {
  std::vector<std::string> headings{"tenant"};
  for (std::size_t column = 0; column < column_maxima_.size(); ++column)
    headings.push_back(column_title(column));
  Html rows;
  for (const TenantLimitsRow* tenant : tenants) {
    Html cells("th scope=row", tenant->name == "*" ? "* (all others)" : tenant->name);
    for (std::size_t column = 0; column < column_maxima_.size(); ++column)
      cells += Html::labelled_cell(column_title(column),
                                   value_with_bar(tenant->limits[column], column_maxima_[column]));
    rows += Html("tr", cells);
  }
  return html_table("table class=limits", headings, rows);
}

std::string LimitBars::column_title(std::size_t column) const {
  const std::string& path = table_.fields[column];
  const bool is_per_distributor =
      table_.is_rate_per_distributor && path == "ingestion.rate_limit_bytes";
  return check::column_title_for_field(path) + (is_per_distributor ? " per distributor" : "");
}

}  // namespace tempo_admission::app
