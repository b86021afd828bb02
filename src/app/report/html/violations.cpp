#include "app/report/html/violations.hpp"

#include <algorithm>
#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "app/report/html/limit_bars.hpp"
#include "app/report/html/markup.hpp"
#include "app/report/report.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/check/bounded_limits.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::app {
namespace {

// Tenants beyond these counts are collapsed, which keeps a printout to a few pages.
constexpr std::size_t max_unfolded_violators = 20;
constexpr std::size_t max_unfolded_others = 12;

struct ViolatingTenant {
  bool is_blocked = false;
  bool is_audited = false;
  Html errors;
  std::set<std::pair<std::string, std::string>> error_keys;  // the code and the path of each error
  Html bars;

  void add_error(const Diagnostic& error, const std::string& hint, const std::string& location) {
    error_keys.emplace(error.code, error.path);
    errors += Html("li", Html(error.message) + hint_as_html(hint) +
                             Html("small", location + " [" + error.code + ']'));
  }
};
using ViolatingTenants = std::map<std::string, ViolatingTenant>;  // by tenant

std::string redacted_tenant_name(const Diagnostic& diagnostic) {
  std::string name(policy::shown_tenant(diagnostic));
  tempo::redact(name);
  tempo::redact_urls(name);
  return name;
}

// Adds the tenants in `result` that violate the policy. The list of findings may be truncated, so
// this also looks at `blocked_edits` and `audited_edits`, which can contain further tenants.
void add_violating_tenants(const CheckResult& result, ViolatingTenants& violators) {
  for (const ReportedFinding& reported : result.findings)
    if (const Diagnostic& error = reported.finding.what; is_violation_by_tenant(error))
      violators[redacted_tenant_name(error)].add_error(error, hint_of(reported.finding),
                                                       place_of(result, reported));
  const auto mark = [&](const std::vector<check::BlockedEdit>& edits,
                        bool ViolatingTenant::* state) {
    for (const auto& [tenant, error] : edits) {
      if (!is_violation_by_tenant(error)) continue;
      ViolatingTenant& violator = violators[redacted_tenant_name(error)];
      violator.*state = true;
      if (!violator.error_keys.contains({error.code, error.path}))
        violator.add_error(error, hint_with_reasons(error), result.file);
    }
  };
  mark(result.blocked_edits, &ViolatingTenant::is_blocked);
  mark(result.audited_edits, &ViolatingTenant::is_audited);
}

Html render_violating_tenant(const std::string& tenant, const ViolatingTenant& violator,
                             const char* refusal_badge) {
  Html heading("tenant " + tenant + ' ');
  if (violator.is_blocked || violator.is_audited)
    heading += Html("span class=badge", violator.is_blocked ? refusal_badge : "audited");
  return {"article", Html("h4", heading) + violator.bars + Html("ul", violator.errors)};
}

Html render_notes(const check::BoundedTable& table) {
  Html notes;
  for (std::string note : table.notes) {
    tempo::redact_urls(note);
    notes += Html("p class=quiet", "Note: " + note + '.');
  }
  return notes;
}

// The title includes the location, because several environments of a repository can have a release
// with the same name.
std::string installation_title(const check::BoundedTable& table, const CheckReport& report) {
  const bool is_cluster_scan = report.files == 0;
  const std::string title = table.name.empty() ? "Tempo" : "Tempo " + in_quotes(table.name);
  return title + (is_cluster_scan ? " in " + table.namespace_name : " at " + table.place.text());
}

class TenantSectionsBuilder {
 public:
  explicit TenantSectionsBuilder(const char* refusal_badge) : refusal_badge_(refusal_badge) {}

  void add_violating_tenants(const Html& heading, const ViolatingTenants& violators) {
    Html unfolded;
    Html folded_rest;
    for (const auto& [tenant, violator] : violators)
      (++violator_count_ <= max_unfolded_violators ? unfolded : folded_rest) +=
          render_violating_tenant(tenant, violator, refusal_badge_);
    if (!unfolded.empty()) unfolded_violators_ += heading + unfolded;
    if (!folded_rest.empty()) folded_violators_ += heading + folded_rest;
  }

  void add_installation(const std::string& title, const check::BoundedTable& table,
                        ViolatingTenants violators) {
    const LimitBars bars(table);
    std::vector<const check::TenantLimitsRow*> others;
    for (const check::TenantLimitsRow& tenant : table.tenants) {
      if (!has_known_limit(tenant)) continue;
      has_bars_ = true;
      if (const auto violator = violators.find(tenant.name); violator != violators.end())
        violator->second.bars = bars.render_tenant(tenant);
      else
        others.push_back(&tenant);
    }
    const Html heading = Html("h3", title) + render_notes(table);
    add_violating_tenants(heading, violators);
    std::ranges::stable_sort(others, {}, [](const check::TenantLimitsRow* tenant) {
      return std::tuple(!has_limit_outside_policy_bounds(*tenant), tenant->name == "*");
    });
    other_tenant_count_ += others.size();
    for (const check::TenantLimitsRow* tenant : others)
      others_out_of_bounds_count_ += has_limit_outside_policy_bounds(*tenant);
    if (!others.empty())
      tables_ += heading + bars.render_table(others);
    else if (violators.empty())
      tables_ += heading + Html("p", "No limit is known.");
  }

  [[nodiscard]] TenantSections finish() const {
    TenantSections sections{unfolded_violators_, tables_};
    if (!folded_violators_.empty())
      sections.violators += collapsed_block(
          counted(violator_count_ - max_unfolded_violators, "more tenant"), folded_violators_);
    if (other_tenant_count_ > max_unfolded_others) {
      std::string summary = counted(other_tenant_count_, "row");
      if (others_out_of_bounds_count_ > 0)
        summary += ", " + std::to_string(others_out_of_bounds_count_) + " of them with a red bar";
      sections.others = collapsed_block(summary, tables_);
    }
    Html& first_section = violator_count_ > 0 ? sections.violators : sections.others;
    if (has_bars_) first_section = Html("p class=quiet", bar_legend) + first_section;
    return sections;
  }

 private:
  static Html collapsed_block(const std::string& summary, const Html& content) {
    return {"details", Html("summary", summary) + content};
  }

  const char* refusal_badge_;
  Html unfolded_violators_;
  Html folded_violators_;
  Html tables_;
  bool has_bars_ = false;
  std::size_t violator_count_ = 0;
  std::size_t other_tenant_count_ = 0;
  std::size_t others_out_of_bounds_count_ = 0;
};

}  // namespace

bool is_violation_by_tenant(const Diagnostic& diagnostic) {
  return diagnostic.severity == Severity::error && !diagnostic.stops_tempo() &&
         !policy::shown_tenant(diagnostic).empty();
}

TenantSections tenant_sections(const CheckReport& report,
                               const std::vector<check::BoundedTable>& tables,
                               const char* refusal_badge) {
  std::map<std::string, ViolatingTenants> by_installation;  // keyed by the installation's location
  // The violators outside any known installation, keyed by the title of their object.
  std::map<std::string, ViolatingTenants> by_object;
  for (const check::BoundedTable& table : tables) by_installation.try_emplace(table.place.text());
  for (const CheckResult& result : report.results) {
    const auto installation = by_installation.find(result.installation);
    add_violating_tenants(result, installation != by_installation.end()
                                      ? installation->second
                                      : by_object[title_of(result)]);
  }
  TenantSectionsBuilder builder(refusal_badge);
  for (const check::BoundedTable& table : tables)
    builder.add_installation(installation_title(table, report), table,
                             std::exchange(by_installation[table.place.text()], {}));
  for (const auto& [title, violators] : by_object)
    builder.add_violating_tenants(Html("h3", title), violators);
  return builder.finish();
}

}  // namespace tempo_admission::app
