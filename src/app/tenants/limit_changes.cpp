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
using OrderedJson = nlohmann::ordered_json;

constexpr std::string_view retention_field = "compaction.block_retention";

// The tenants whose traces are deleted, keyed by the installation's location.
using TenantsLosingTraces = std::map<std::string, std::set<std::string>>;

// Keeps only the findings about lost traces. If the command selects a tenant, keeps only those that
// may affect that tenant.
void keep_only_trace_loss_findings(const TenantsCommand& command, CheckReport& report) {
  const auto is_irrelevant = [&](const ReportedFinding& reported) {
    const auto& names = reported.tenants;
    const bool affects_tenant = command.tenant.empty() || names.empty() ||
                                is_one_of(command.tenant, names) || is_one_of("*", names);
    return !policy::is_about_loss(reported.finding.what) || !affects_tenant;
  };
  for (CheckResult& result : report.results) std::erase_if(result.findings, is_irrelevant);
}

// Suppressed findings count too: a suppression only confirms that the user intends the deletion.
TenantsLosingTraces find_tenants_losing_traces(const CheckReport& report) {
  TenantsLosingTraces losing_tenants;
  for (const CheckResult& result : report.results) {
    const auto add = [&](const ReportedFinding& reported) {
      if (reported.finding.what.code == code::change_loses_traces.code)
        losing_tenants[result.installation].insert(reported.tenants.begin(),
                                                   reported.tenants.end());
    };
    std::ranges::for_each(result.findings, add);
    std::ranges::for_each(result.suppressed, add, &SuppressedReport::reported);
  }
  return losing_tenants;
}

bool has_known_limits(const TenantLimits& limits) {
  return std::ranges::any_of(limits.omitted, [](const auto& field) {
    return field.second.from != check::Limit::From::unknown;
  });
}

class LimitChanges {
 public:
  LimitChanges(const TenantsCommand& command, TenantsLosingTraces losing_tenants)
      : command_(command), losing_tenants_(std::move(losing_tenants)) {}

  // `before` is null for a new installation, and `after` is null for a removed one.
  void add(const TenantLimits* before, const TenantLimits* after) {
    if (before == nullptr) return add_installation_change(*after, "the installation is new");
    if (after == nullptr)
      return add_installation_change(*before, "the installation is gone", command_.base + '/');
    print_installation_notes(*before, *after);
    if (has_known_limits(*before) != has_known_limits(*after))
      return add_installation_change(*after, has_known_limits(*after)
                                                 ? "the limits of the base are not known"
                                                 : "the limits are not known");
    std::set<std::string> names;
    for (const TenantLimits* limits : {before, after})
      for (const std::string& name : tenant_names_to_show(*limits, command_))
        if (names.insert(name).second) add_changed_limits_of_tenant(*before, *after, name);
  }

  // Returns the changes, starting with those that delete traces.
  std::vector<OrderedJson> take() && {
    std::ranges::stable_partition(
        changes_, [](const OrderedJson& change) { return change["deletes"] == true; });
    return std::move(changes_);
  }

 private:
  // Prints the notes from before and after the change. A note that both have is printed only once.
  void print_installation_notes(const TenantLimits& before, const TenantLimits& after) const {
    for (const std::string& note : before.notes)
      if (!after.notes.contains(note))
        print_warnings({command_.base + '/' + before.installation.place.text() + ": " + note});
    for (const std::string& note : after.notes)
      print_warnings({after.installation.place.text() + ": " + note});
  }

  void add_installation_change(const TenantLimits& limits, const char* message,
                               const std::string& directory = {}) {
    const auto location = directory + limits.installation.place.text();
    changes_.push_back({{"installation", location}, {"deletes", false}, {"message", message}});
  }

  // Without multitenancy, the row "*" represents the only tenant, `single-tenant`.
  [[nodiscard]] bool loses_traces(const TenantLimits& before, const TenantLimits& after,
                                  const std::string& name) const {
    const auto found = losing_tenants_.find(after.installation.place.text());
    if (found == losing_tenants_.end()) return false;
    const std::set<std::string>& names = found->second;
    const bool has_own_entry =
        name != "*" && (before.tenants.contains(name) || after.tenants.contains(name));
    return names.contains(name) ||
           (!has_own_entry && (names.contains("*") || names.contains("single-tenant")));
  }

  void add_changed_limits_of_tenant(const TenantLimits& before, const TenantLimits& after,
                                    const std::string& name) {
    for (const auto& [path, omitted] : after.omitted) {
      if (!before.omitted.contains(path)) continue;
      const check::Limit& old_limit = before.of(name, path);
      const check::Limit& new_limit = after.of(name, path);
      if (old_limit.text == new_limit.text) continue;
      const bool affects_retention =
          path == retention_field || path == "compaction.compaction_disabled";
      const bool deletes = affects_retention && loses_traces(before, after, name);
      const std::string message =
          name + ": " + check::column_title_for_field(path) + ' ' + old_limit.text + " \u2192 " +
          new_limit.text +
          (deletes && path == retention_field ? ", traces older than that are deleted" : "");
      changes_.push_back({{"tenant", name},
                          {"field", path},
                          {"before", old_limit.value},
                          {"after", new_limit.value},
                          {"installation", after.installation.place.text()},
                          {"deletes", deletes},
                          {"message", message}});
    }
  }

  const TenantsCommand& command_;
  TenantsLosingTraces losing_tenants_;
  std::vector<OrderedJson> changes_;
};

std::vector<OrderedJson> trace_losses_as_json(const CheckReport& report) {
  std::vector<OrderedJson> losses;
  for (const CheckResult& result : report.results)
    for (const ReportedFinding& reported : result.findings) {
      const Diagnostic& diagnostic = reported.finding.what;
      losses.push_back({{"code", diagnostic.code},
                        {"installation", place_of(result)},
                        {"tenants", reported.tenants},
                        {"message", diagnostic.message},
                        {"hint", hint_of(reported.finding)}});
    }
  return losses;
}

OrderedJson access_changes_as_json(const check::Comparison& comparison) {
  OrderedJson lists{{"accessChanges", OrderedJson::array()}, {"restarts", OrderedJson::array()}};
  for (const auto& [location, message] : comparison.access_changes)
    lists["accessChanges"].push_back({{"declaration", location}, {"message", message}});
  for (const auto& [location, restart] : comparison.restarts)
    lists["restarts"].push_back(
        {{"declaration", location}, {"token", restart.token}, {"message", restart.message}});
  return lists;
}

// Returns the installations whose findings about lost traces list every affected tenant by name. A
// finding lists at most `max_tenants_in_loss` tenants.
std::set<std::string> installations_with_complete_tenant_lists(
    const std::vector<OrderedJson>& losses) {
  std::set<std::string> locations;
  for (const OrderedJson& loss : losses) locations.insert(loss.value("installation", ""));
  for (const OrderedJson& loss : losses)
    if (loss["tenants"].size() > policy::max_tenants_in_loss)
      locations.erase(loss.value("installation", ""));
  return locations;
}

// Prints the findings about lost traces, and then the changed limits. A change of retention is
// omitted if one of those findings already describes it.
void print_losses_and_changes(const std::vector<OrderedJson>& losses,
                              const std::vector<OrderedJson>& changes, bool always_show_location,
                              const TenantsCommand& command) {
  const std::set<std::string> fully_listed = installations_with_complete_tenant_lists(losses);
  for (const OrderedJson& loss : losses) {
    const std::string location = loss.value("installation", "");
    const bool shows_location = always_show_location || loss["tenants"].empty();
    print_text_or_markdown_line("- ",
                                loss.value("message", "") +
                                    (shows_location ? " (" + location + ')' : "") + " [" +
                                    loss.value("code", "") + ']',
                                command);
  }
  for (const OrderedJson& change : changes) {
    const std::string location = change.value("installation", "");
    if (change["deletes"] == true && change["field"] == retention_field &&
        fully_listed.contains(location))
      continue;
    const bool shows_location = always_show_location || !change.contains("tenant");
    print_text_or_markdown_line(
        "- ", change.value("message", "") + (shows_location ? " (" + location + ')' : ""), command);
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
  keep_only_trace_loss_findings(command, report);
  redact_urls(report);

  const auto old_limits = check::tenant_limits(policy, command.options.tempo, before.installed);
  const auto new_limits = check::tenant_limits(policy, command.options.tempo, after.installed);
  // tenant_limits() returns the limits in the same order as the installations.
  const auto limits_of = [](const check::ResolvedInstallation* installation,
                            const check::State& state, const auto& all_limits) {
    return installation == nullptr
               ? nullptr
               : all_limits.data() + (installation - state.installed.tempos.data());
  };
  LimitChanges collector(command, find_tenants_losing_traces(report));
  for (const check::InstallationPair& pair : pairs)
    collector.add(limits_of(pair.before, before, old_limits),
                  limits_of(pair.after, after, new_limits));

  const std::vector<OrderedJson> losses = trace_losses_as_json(report);
  const std::vector<OrderedJson> changes = std::move(collector).take();
  const OrderedJson access = access_changes_as_json(comparison);
  if (command.format == ReportFormat::json) {
    OrderedJson document;
    if (const auto settings = settings_as_json(command.settings); !settings.is_null())
      document["settings"] = settings;
    document.update({{"losses", losses}, {"changes", changes}});
    document.update(access);
    print_document(json_part(document, 0) + '\n');
  } else {
    print_losses_and_changes(losses, changes, new_limits.size() > 1, command);
    for (const OrderedJson& list : access)
      for (const OrderedJson& item : list) {
        const std::string location =
            new_limits.size() > 1 ? " (" + item.value("declaration", "") + ')' : "";
        print_text_or_markdown_line("- ", item.value("message", "") + location, command);
      }
  }
  return exit_code(summarize(report), command.fail_on);
}

}  // namespace tempo_admission::app
