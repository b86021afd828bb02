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

// With these, a print has a few pages however many tenants there are.
constexpr std::size_t max_unfolded_violators = 20;
constexpr std::size_t max_unfolded_others = 12;

struct Violator {
  bool is_blocked = false;
  bool is_audited = false;
  Html errors;
  std::set<std::pair<std::string, std::string>> listed;  // the code and the path of each error
  Html bars;

  void list(const Diagnostic& error, const std::string& hint, const std::string& place) {
    listed.emplace(error.code, error.path);
    errors += Html("li", Html(error.message) + hint_as_html(hint) +
                             Html("small", place + " [" + error.code + ']'));
  }
};
using Violators = std::map<std::string, Violator>;  // by tenant

std::string redacted_tenant_name(const Diagnostic& problem) {
  std::string name(policy::shown_tenant(problem));
  tempo::redact(name);
  tempo::redact_urls(name);
  return name;
}

// The list of findings is capped, so a refused edit may be all that is known of a tenant.
void add_violators(const CheckResult& result, Violators& violators) {
  for (const ReportedFinding& found : result.findings)
    if (const Diagnostic& error = found.finding.what; is_violation_by_tenant(error))
      violators[redacted_tenant_name(error)].list(error, hint_of(found.finding),
                                                  place_of(result, found));
  const auto mark = [&](const std::vector<check::BlockedEdit>& edits, bool Violator::* state) {
    for (const auto& [tenant, error] : edits) {
      if (!is_violation_by_tenant(error)) continue;
      Violator& violator = violators[redacted_tenant_name(error)];
      violator.*state = true;
      if (!violator.listed.contains({error.code, error.path}))
        violator.list(error, hint_with_reasons(error), result.file);
    }
  };
  mark(result.blocked_edits, &Violator::is_blocked);
  mark(result.audited_edits, &Violator::is_audited);
}

Html violator_article(const std::string& tenant, const Violator& violator,
                      const char* refusal_badge) {
  Html heading("tenant " + tenant + ' ');
  if (violator.is_blocked || violator.is_audited)
    heading += Html("span class=badge", violator.is_blocked ? refusal_badge : "audited");
  return {"article", Html("h4", heading) + violator.bars + Html("ul", violator.errors)};
}

Html notes_of(const check::BoundedTable& table) {
  Html notes;
  for (std::string note : table.notes) {
    tempo::redact_urls(note);
    notes += Html("p class=quiet", "Note: " + note + '.');
  }
  return notes;
}

// In a repository, several environments can have a release of the same name.
std::string installation_title(const check::BoundedTable& table, const CheckReport& report) {
  const bool is_of_cluster = report.files == 0;
  const std::string title = table.name.empty() ? "Tempo" : "Tempo " + in_quotes(table.name);
  return title + (is_of_cluster ? " in " + table.namespace_name : " at " + table.place.text());
}

class SectionBuilder {
 public:
  explicit SectionBuilder(const char* refusal_badge) : refusal_badge_(refusal_badge) {}

  void add_violators(const Html& heading, const Violators& violators) {
    Html first;
    Html more;
    for (const auto& [tenant, violator] : violators)
      (++violators_ <= max_unfolded_violators ? first : more) +=
          violator_article(tenant, violator, refusal_badge_);
    if (!first.empty()) first_violators_ += heading + first;
    if (!more.empty()) more_violators_ += heading + more;
  }

  void add_installation(const std::string& title, const check::BoundedTable& table,
                        Violators violators) {
    const LimitBars bars(table);
    std::vector<const check::BoundedTenant*> others;
    for (const check::BoundedTenant& tenant : table.tenants) {
      if (!has_known_limit(tenant)) continue;
      has_bars_ = true;
      if (const auto violator = violators.find(tenant.name); violator != violators.end())
        violator->second.bars = bars.of_tenant(tenant);
      else
        others.push_back(&tenant);
    }
    const Html heading = Html("h3", title) + notes_of(table);
    add_violators(heading, violators);
    std::ranges::stable_sort(others, {}, [](const check::BoundedTenant* tenant) {
      return std::tuple(!violates_a_bound(*tenant), tenant->name == "*");
    });
    others_ += others.size();
    for (const check::BoundedTenant* tenant : others)
      others_beyond_bound_ += violates_a_bound(*tenant);
    if (!others.empty())
      tables_ += heading + bars.render_table(others);
    else if (violators.empty())
      tables_ += heading + Html("p", "No limit is known.");
  }

  [[nodiscard]] TenantSections finish() const {
    TenantSections sections{first_violators_, tables_};
    if (!more_violators_.empty())
      sections.violators +=
          folded(counted(violators_ - max_unfolded_violators, "more tenant"), more_violators_);
    if (others_ > max_unfolded_others) {
      std::string summary = counted(others_, "row");
      if (others_beyond_bound_ > 0)
        summary += ", " + std::to_string(others_beyond_bound_) + " of them with a red bar";
      sections.others = folded(summary, tables_);
    }
    Html& first = violators_ > 0 ? sections.violators : sections.others;
    if (has_bars_) first = Html("p class=quiet", bar_legend) + first;
    return sections;
  }

 private:
  static Html folded(const std::string& summary, const Html& content) {
    return {"details", Html("summary", summary) + content};
  }

  const char* refusal_badge_;
  Html first_violators_;
  Html more_violators_;
  Html tables_;
  bool has_bars_ = false;
  std::size_t violators_ = 0;
  std::size_t others_ = 0;
  std::size_t others_beyond_bound_ = 0;
};

}  // namespace

bool is_violation_by_tenant(const Diagnostic& problem) {
  return problem.severity == Severity::error && !problem.counts_as_stopping() &&
         !policy::shown_tenant(problem).empty();
}

TenantSections tenant_sections(const CheckReport& report,
                               const std::vector<check::BoundedTable>& tables,
                               const char* refusal_badge) {
  std::map<std::string, Violators> by_tempo;   // by its place
  std::map<std::string, Violators> by_object;  // those of no known Tempo, by the object's title
  for (const check::BoundedTable& table : tables) by_tempo.try_emplace(table.place.text());
  for (const CheckResult& result : report.results) {
    const auto tempo = by_tempo.find(result.installation);
    add_violators(result, tempo != by_tempo.end() ? tempo->second : by_object[title_of(result)]);
  }
  SectionBuilder builder(refusal_badge);
  for (const check::BoundedTable& table : tables)
    builder.add_installation(installation_title(table, report), table,
                             std::exchange(by_tempo[table.place.text()], {}));
  for (const auto& [title, violators] : by_object)
    builder.add_violators(Html("h3", title), violators);
  return builder.finish();
}

}  // namespace tempo_admission::app
