#include "app/tenants/limit_changes.hpp"

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "app/command.hpp"
#include "app/output.hpp"
#include "app/report/json_parts.hpp"
#include "app/report/report.hpp"
#include "app/settings/settings_report.hpp"
#include "app/tenants/limit_table.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/check/comparison.hpp"
#include "tempo_admission/check/resolved_installation.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/check/tenant_limits.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/loss.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::app {
namespace {

using check::TenantLimits;
using Facts = nlohmann::ordered_json;

constexpr std::string_view retention_field = "compaction.block_retention";

// By the place of an installation, the tenants whose traces are deleted.
using TenantsLosingTraces = std::map<std::string, std::set<std::string>>;

// Leaves the findings about lost traces, and for one tenant those that may concern it.
void keep_only_loss_findings(const TenantsCommand& command, CheckReport& report) {
  const auto is_other = [&](const ReportedFinding& found) {
    const auto& names = found.tenants;
    const bool concerns_it = command.tenant.empty() || names.empty() ||
                             is_one_of(command.tenant, names) || is_one_of("*", names);
    return !policy::is_about_loss(found.finding.what) || !concerns_it;
  };
  for (CheckResult& result : report.results) std::erase_if(result.findings, is_other);
}

// A loss that the policy confirms deletes traces all the same.
TenantsLosingTraces find_tenants_losing_traces(const CheckReport& report) {
  TenantsLosingTraces losers;
  for (const CheckResult& result : report.results) {
    const auto add = [&](const ReportedFinding& found) {
      if (found.finding.what.code == code::change_loses_traces.code)
        losers[result.installation].insert(found.tenants.begin(), found.tenants.end());
    };
    std::ranges::for_each(result.findings, add);
    std::ranges::for_each(result.suppressed, add, &SuppressedReport::reported);
  }
  return losers;
}

bool is_known(const TenantLimits& one) {
  return std::ranges::any_of(one.omitted, [](const auto& field) {
    return field.second.from != check::Limit::From::unknown;
  });
}

class LimitChanges {
 public:
  LimitChanges(const TenantsCommand& command, TenantsLosingTraces losers)
      : command_(command), losing_tenants_(std::move(losers)) {}

  // One of them is null for an installation that is new, or gone.
  void add(const TenantLimits* before, const TenantLimits* after) {
    if (before == nullptr) return add_installation_change(*after, "the installation is new");
    if (after == nullptr)
      return add_installation_change(*before, "the installation is gone", command_.base + '/');
    print_installation_notes(*before, *after);
    if (is_known(*before) != is_known(*after))
      return add_installation_change(*after, is_known(*after)
                                                 ? "the limits of the base are not known"
                                                 : "the limits are not known");
    std::set<std::string> names;
    for (const TenantLimits* one : {before, after})
      for (const std::string& name : names_in(*one, command_))
        if (names.insert(name).second) add_tenant(*before, *after, name);
  }

  // Those that delete traces are first.
  std::vector<Facts> take() && {
    std::ranges::stable_partition(changes_,
                                  [](const Facts& one) { return one["deletes"] == true; });
    return std::move(changes_);
  }

 private:
  // What both states lack is said once.
  void print_installation_notes(const TenantLimits& before, const TenantLimits& after) const {
    for (const std::string& note : before.notes)
      if (!after.notes.contains(note))
        print_warnings({command_.base + '/' + before.installation.place.text() + ": " + note});
    for (const std::string& note : after.notes)
      print_warnings({after.installation.place.text() + ": " + note});
  }

  void add_installation_change(const TenantLimits& one, const char* message,
                               const std::string& directory = {}) {
    const auto place = directory + one.installation.place.text();
    changes_.push_back({{"installation", place}, {"deletes", false}, {"message", message}});
  }

  // Without multitenancy, the row "*" is that of the one tenant.
  [[nodiscard]] bool loses_traces(const TenantLimits& before, const TenantLimits& after,
                                  const std::string& name) const {
    const auto found = losing_tenants_.find(after.installation.place.text());
    if (found == losing_tenants_.end()) return false;
    const std::set<std::string>& names = found->second;
    const bool has_block =
        name != "*" && (before.tenants.contains(name) || after.tenants.contains(name));
    return names.contains(name) ||
           (!has_block && (names.contains("*") || names.contains("single-tenant")));
  }

  void add_tenant(const TenantLimits& before, const TenantLimits& after, const std::string& name) {
    for (const auto& [path, omitted] : after.omitted) {
      if (!before.omitted.contains(path)) continue;
      const check::Limit& old = before.of(name, path);
      const check::Limit& now = after.of(name, path);
      if (old.text == now.text) continue;
      const bool decides = path == retention_field || path == "compaction.compaction_disabled";
      const bool deletes = decides && loses_traces(before, after, name);
      const std::string message =
          name + ": " + check::title_of_field(path) + ' ' + old.text + " \u2192 " + now.text +
          (deletes && path == retention_field ? ", traces older than that are deleted" : "");
      changes_.push_back({{"tenant", name},
                          {"field", path},
                          {"before", old.value},
                          {"after", now.value},
                          {"installation", after.installation.place.text()},
                          {"deletes", deletes},
                          {"message", message}});
    }
  }

  const TenantsCommand& command_;
  TenantsLosingTraces losing_tenants_;
  std::vector<Facts> changes_;
};

std::vector<Facts> losses_as_json(const CheckReport& report) {
  std::vector<Facts> losses;
  for (const CheckResult& result : report.results)
    for (const ReportedFinding& found : result.findings) {
      const Diagnostic& what = found.finding.what;
      losses.push_back({{"code", what.code},
                        {"installation", place_of(result)},
                        {"tenants", found.tenants},
                        {"message", what.message},
                        {"hint", hint_of(found.finding)}});
    }
  return losses;
}

Facts access_changes_as_json(const check::Comparison& comparison) {
  Facts lists{{"accessChanges", Facts::array()}, {"restarts", Facts::array()}};
  for (const auto& [place, message] : comparison.access_changes)
    lists["accessChanges"].push_back({{"declaration", place}, {"message", message}});
  for (const auto& [place, restart] : comparison.restarts)
    lists["restarts"].push_back(
        {{"declaration", place}, {"token", restart.token}, {"message", restart.message}});
  return lists;
}

// The installations that have losses, each of which names all its tenants.
std::set<std::string> installations_with_fully_listed_losses(const std::vector<Facts>& losses) {
  std::set<std::string> places;
  for (const Facts& loss : losses) places.insert(loss.value("installation", ""));
  for (const Facts& loss : losses)
    if (loss["tenants"].size() > policy::max_tenants_in_loss)
      places.erase(loss.value("installation", ""));
  return places;
}

// A row that a loss has said already is not repeated.
void print_as_list(const std::vector<Facts>& losses, const std::vector<Facts>& changes,
                   bool names_places, const TenantsCommand& command) {
  const std::set<std::string> with_loss = installations_with_fully_listed_losses(losses);
  for (const Facts& one : losses) {
    const std::string place = one.value("installation", "");
    const bool names_place = names_places || one["tenants"].empty();
    print_item("- ",
               one.value("message", "") + (names_place ? " (" + place + ')' : "") + " [" +
                   one.value("code", "") + ']',
               command);
  }
  for (const Facts& one : changes) {
    const std::string place = one.value("installation", "");
    if (one["deletes"] == true && one["field"] == retention_field && with_loss.contains(place))
      continue;
    const bool names_place = names_places || !one.contains("tenant");
    print_item("- ", one.value("message", "") + (names_place ? " (" + place + ')' : ""), command);
  }
  if (losses.empty() && changes.empty()) print_line("no known limit changes");
}

}  // namespace

int print_limit_changes(const policy::Policy& policy, const check::State& before,
                        const check::State& after, const TenantsCommand& command) {
  const auto pairs = check::pair_installations(before, after);
  check::Comparison comparison =
      check::compare(policy, command.options, before, after, pairs, check::Errors::hidden);
  print_notes(comparison.notes);
  CheckReport& report = comparison.report;
  keep_only_loss_findings(command, report);
  redact_urls(report);

  const auto old = check::tenant_limits(policy, command.options.tempo, before.installed);
  const auto now = check::tenant_limits(policy, command.options.tempo, after.installed);
  // The limits are in the order of the installations.
  const auto limits_of = [](const check::ResolvedInstallation* one, const check::State& state,
                            const auto& all) {
    return one == nullptr ? nullptr : all.data() + (one - state.installed.tempos.data());
  };
  LimitChanges changed(command, find_tenants_losing_traces(report));
  for (const check::InstallationPair& pair : pairs)
    changed.add(limits_of(pair.before, before, old), limits_of(pair.after, after, now));

  const std::vector<Facts> losses = losses_as_json(report);
  const std::vector<Facts> changes = std::move(changed).take();
  const Facts access = access_changes_as_json(comparison);
  if (command.format == ReportFormat::json) {
    Facts all{{"losses", losses}, {"changes", changes}};
    all.update(access);
    print_document(with_settings(json_part(all, 0) + '\n', command));
  } else {
    print_as_list(losses, changes, now.size() > 1, command);
    for (const Facts& list : access)
      for (const Facts& item : list) {
        const std::string place = now.size() > 1 ? " (" + item.value("declaration", "") + ')' : "";
        print_item("- ", item.value("message", "") + place, command);
      }
  }
  return exit_code(summarize(report), command.fail_on);
}

}  // namespace tempo_admission::app
