#include "app/report/html/limit_bars.hpp"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "app/report/html/markup.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/check/bounded_limits.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/check/tenant_limits.hpp"
#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::app {
namespace {

using check::BoundedLimit;
using check::BoundedTable;
using check::BoundedTenant;
using Standing = BoundedLimit::Standing;

// report.css draws the mark of the cap at this share of a bar's track.
constexpr double share_of_cap = 0.6;

bool breaks_a_bound(const BoundedTenant& tenant) {
  return std::ranges::any_of(tenant.limits, [](const BoundedLimit& limit) {
    return limit.standing() != Standing::within;
  });
}

bool has_known_limit(const BoundedTenant& tenant) {
  return std::ranges::any_of(tenant.limits,
                             [](const BoundedLimit& limit) { return limit.number.has_value(); });
}

std::set<std::string> tenants_with_errors(const check::CheckReport& report) {
  std::set<std::string> names;
  for (const check::CheckResult& result : report.results) {
    for (const check::BlockedEdit& edit : result.blocked_edits) names.insert(edit.tenant);
    for (const check::ReportedFinding& found : result.findings)
      if (found.finding.what.severity == Severity::error)
        names.insert(found.finding.what.tenant_name);
  }
  return names;
}

// The largest finite number of each column, and at least 1.
std::vector<double> largest_numbers(const BoundedTable& table) {
  std::vector<double> largest(table.fields.size(), 1);
  for (const BoundedTenant& tenant : table.tenants)
    for (std::size_t column = 0; column < largest.size(); ++column)
      if (const auto number = tenant.limits[column].number; number && std::isfinite(*number))
        largest[column] = std::max(largest[column], *number);
  return largest;
}

// The words repeat what the colour says, for print and for those who cannot tell colours apart.
std::string bounds_text(const BoundedLimit& limit) {
  const auto& [min, max] = limit.bounds;
  if (limit.standing() == Standing::above_max) return "above the cap of " + max->text;
  if (limit.standing() == Standing::below_min) return "below the minimum of " + min->text;
  if (min && max) return min->text + " to " + max->text;
  if (max) return "cap " + max->text;
  return min ? "minimum " + min->text : "";
}

Html bar_of(const BoundedLimit& limit, double largest_in_column) {
  if (!limit.number) return {};
  const auto& cap = limit.bounds.max;
  if (cap && cap->number > 0)
    return {"span class='bar capped'", Html::filling(share_of_cap * *limit.number / cap->number)};
  return {"span class=bar", Html::filling(*limit.number / largest_in_column)};
}

Html limit_cell(const BoundedLimit& limit, double largest_in_column) {
  Html content = Html(limit.text) + bar_of(limit, largest_in_column);
  if (const std::string bounds = bounds_text(limit); !bounds.empty())
    content += Html("small", bounds);
  if (limit.standing() != Standing::within) return {"td class=bad", content};
  return limit.number ? Html("td", content) : Html("td class=quiet", content);
}

Html bars_of_tempo(const BoundedTable& table) {
  Html section("h3", "Tempo at " + table.place.text());
  for (std::string note : table.notes) {
    tempo::redact_urls(note);
    section += Html("p class=quiet", "Note: " + note + '.');
  }
  std::vector<std::string> headings{"tenant"};
  for (const std::string& path : table.fields) headings.push_back(check::title_of_field(path));
  const std::vector<double> largest = largest_numbers(table);
  Html rows;
  for (const BoundedTenant& tenant : table.tenants) {
    if (!has_known_limit(tenant)) continue;
    Html cells("th scope=row", tenant.name == "*" ? "* (all others)" : tenant.name);
    for (std::size_t column = 0; column < largest.size(); ++column)
      cells += limit_cell(tenant.limits[column], largest[column]);
    rows += Html("tr", cells);
  }
  return section + (rows.empty() ? Html("p", "No limit is known.")
                                 : html_table("table class=limits", headings, rows));
}

}  // namespace

Html limits_as_bars(std::vector<BoundedTable> tables, const check::CheckReport& report) {
  if (tables.empty()) return {};
  const std::set<std::string> with_errors = tenants_with_errors(report);
  for (BoundedTable& table : tables)
    std::ranges::stable_sort(table.tenants, {}, [&](const BoundedTenant& tenant) {
      return std::tuple(!breaks_a_bound(tenant), !with_errors.contains(tenant.name),
                        tenant.name == "*");
    });
  std::ranges::stable_partition(tables, [](const BoundedTable& table) {
    return std::ranges::any_of(table.tenants, breaks_a_bound);
  });
  Html all(
      "p",
      "These are settings, not usage. A coloured bar shows a limit as a share of that tenant's "
      "cap, which is the mark. A grey bar has no cap, and only compares the tenants.");
  for (const BoundedTable& table : tables) all += bars_of_tempo(table);
  return all;
}

}  // namespace tempo_admission::app
