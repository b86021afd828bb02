#include "tempo_admission/check/comparison.hpp"

#include <algorithm>
#include <chrono>
#include <functional>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "check/compare/change_rules.hpp"
#include "check/compare/unjudged_changes.hpp"
#include "check/judge/shared_stores.hpp"
#include "check/judge/upgrade_start.hpp"
#include "check/resolve/loose_file.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/resolved_installation.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/helm/charts.hpp"
#include "tempo_admission/helm/release.hpp"
#include "tempo_admission/policy/chosen_version.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/loss.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/policy/shared_storage.hpp"
#include "tempo_admission/tempo/access_changes.hpp"
#include "tempo_admission/tempo/declared_objects.hpp"
#include "tempo_admission/tempo/declared_tenants.hpp"
#include "tempo_admission/tempo/live_stores.hpp"
#include "tempo_admission/tempo/text.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::check {
namespace {

using policy::TextFormat;

CheckResult result_for(const ResolvedInstallation& one, const CheckOptions& options) {
  const discovery::Installation& found = one.installation;
  const std::string space = one.namespace_name();
  CheckResult result;
  result.file = found.place.file;
  result.line = found.place.line;
  result.kind = "Installation";
  result.namespace_name = space.empty() ? options.namespace_name : space;
  result.name = found.name.empty() ? found.place.file : found.name;
  result.written = Written::part_of_file;
  result.installation = found.place.text();
  return result;
}

// Helm renders a release without a namespace into "default", so that name excludes no confirmation.
std::string namespace_for_confirmations(const ResolvedInstallation& one,
                                        const CheckOptions& options) {
  std::string space = one.namespace_name();
  if (!space.empty() && space != "default") return space;
  return options.has_explicit_namespace() ? options.namespace_name : "";
}

bool changes_namespace(const InstallationPair& pair) {
  const std::string before = pair.before->namespace_name();
  const std::string after = pair.after->namespace_name();
  return !before.empty() && !after.empty() && before != after;
}

// Its files come from our records of the chart, and not from Helm.
bool is_made_of_values(const ResolvedInstallation& one) {
  return one.installation.release && !one.installation.is_rendered;
}

// No published patch release of the charts has changed a retention, a bucket or multitenancy.
bool is_same_minor(const helm::ChartVersion& before, const helm::ChartVersion& after) {
  const auto minor_of = [](const helm::ChartVersion& chart) {
    const std::string label = helm::label_of(chart).value_or("");
    return label.ends_with(helm::or_later) ? ""
                                           : label.substr(0, label.find('.', label.find('.') + 1));
  };
  return !minor_of(before).empty() && minor_of(before) == minor_of(after);
}

// Leaves the doubt about a chart only if both states have it, so that it is no change by itself.
void excuse_patch_release(policy::Setup& before, policy::Setup& after) {
  const auto doubts = [](const policy::Setup& setup) {
    return std::ranges::any_of(setup.gaps, &Gap::is_from_newer_chart);
  };
  if (doubts(before) == doubts(after)) return;
  for (policy::Setup* setup : {&before, &after})
    std::erase_if(setup->gaps, std::mem_fn(&Gap::is_from_newer_chart));
}

bool has_secret(const ResolvedInstallation& one) {
  return std::ranges::any_of(one.setup.texts, &policy::Text::is_secret);
}

// `text` is the one of the installation that the finding's position is in; it may be null.
ReportedFinding in_its_file(policy::Finding finding, const ResolvedInstallation& one,
                            const policy::Text* text) {
  ReportedFinding found{.finding = std::move(finding)};
  if (text == nullptr) return found;
  const TextSource& source = one.sources[one.setup.index_of_text(*text)];
  const Position position = found.finding.what.position;
  if (const Place place = source.place_of(*text, position); place.line > 0) {
    found.file = place.file;
    found.in_file = Position{place.line, text->position_in_users_file(position).column};
  } else {
    found.finding.what.position = {};  // a line of what a chart renders helps nobody
  }
  return found;
}

bool keep_if_found(CheckResult result, CheckReport& report) {
  if (result.findings.empty() && result.suppressed.empty()) return false;
  report.results.push_back(std::move(result));
  return true;
}

// The check of the new files alone has all other findings.
bool needs_both_states(const policy::Finding& finding) {
  return catalog_row(finding.what).is_about_update ||
         finding.evidence.has(policy::Evidence::inherited);
}

// A broken tempo.yaml names no overrides file, so the installation has none to compare. The update
// of its ConfigMap still shows what the tenants beside it lose.
void add_losses_beside_broken_config(const InstallationPair& pair, const policy::Decision& update,
                                     CheckResult& result) {
  const bool is_said = !result.findings.empty() || !result.suppressed.empty();
  if (is_said || pair.after == nullptr || update.tempo_accepts != false ||
      has_secret(*pair.after) ||
      find_config_map_source(pair.after, TextFormat::overrides) != nullptr)
    return;
  for (const policy::Finding& finding : update.findings)
    if (!finding.losing_tenants.empty())
      result.findings.push_back({.finding = finding, .tenants = finding.losing_tenants});
}

// No confirmation lifts a limit on retention, so the webhook offers none beside such a refusal.
void withhold_futile_confirmations(const policy::Decision& update, CheckResult& result) {
  if (std::ranges::none_of(update.findings, policy::denies_for_retention)) return;
  for (ReportedFinding& reported : result.findings)
    reported.finding.confirmation = reported.finding.owners_entry = std::string();
}

class InstallationComparer {
 public:
  InstallationComparer(const policy::Policy& policy, const CheckOptions& options, Errors errors)
      : policy_(policy), options_(options), errors_(errors) {}

  // `before` is the setup of pair.before, with its version.
  void add_losses(const InstallationPair& pair, policy::Setup before,
                  const std::set<std::string, std::less<>>& onboarded, CheckResult& result) {
    const ResolvedInstallation& one = *pair.after;
    policy::Setup after = setup_with_version(policy_, options_.tempo, one);
    if (is_same_minor(pair.before->installation.chart, one.installation.chart))
      excuse_patch_release(before, after);
    const std::string space = namespace_for_confirmations(one, options_);
    const policy::Change change{.before = before,
                                .after = after,
                                .namespace_name = space,
                                .writer = one.writer(),
                                .now = options_.now,
                                .is_upgrade = options_.tempo.upgraded_from.has_value(),
                                .changes_namespace = changes_namespace(pair),
                                .hides_errors = errors_ == Errors::hidden,
                                .onboarded = onboarded,
                                .effort = options_.effort_for_losses,
                                .release = options_.release};
    for (policy::Loss& loss : decide(policy_, change)) {
      if (loss.is_of_new_tenant) {
        notes_.push_back(
            result.installation +
            ": a new team loses nothing, unless older traces are stored under its name: " +
            loss.finding.what.message);
        continue;
      }
      add_loss(std::move(loss), one, after, result);
    }
  }

  void report_shared_stores(const State& before, const std::vector<InstallationPair>& pairs,
                            CheckReport& report) {
    const StoreUsers earlier(policy_, options_, before.installed.tempos);
    for (const InstallationPair& pair : pairs) {
      if (pair.after == nullptr ||
          (pair.before != nullptr && pair.before->setup == pair.after->setup))
        continue;
      CheckResult result = result_for(*pair.after, options_);
      add_losses_of_others(pair, earlier, result);
      keep_if_found(std::move(result), report);
    }
  }

  // For a Tempo that starts to delete from a store. One that did so before is compared with itself.
  void add_losses_of_others(const InstallationPair& pair, const StoreUsers& earlier,
                            CheckResult& result) {
    const auto now = resolve_store_user(policy_, options_, *pair.after);
    const auto old =
        pair.before ? resolve_store_user(policy_, options_, *pair.before) : std::nullopt;
    if (!now || (old && old->store.deletes_old_traces && old->store.address == now->store.address))
      return;
    const std::string space = namespace_for_confirmations(*pair.after, options_);
    for (const StoreUser* other : earlier.users_endangered_by(*now)) {
      if (other->tempo == pair.before) continue;
      const policy::Change both{other->setup, now->setup, space, pair.after->writer(),
                                options_.now};
      for (policy::Loss& loss : find_shared_storage_losses(policy_, both, other->name()))
        add_loss(std::move(loss), *pair.after, now->setup, result);
    }
  }

  // Reports what the rules about changes find in the update of one file.
  void add_refused_changes(const InstallationPair& pair, TextFormat format, CheckResult& result) {
    policy::Decision decision = decide_update(policy_, options_, *pair.before, pair.after, format);
    note_refusals(pair, format, decision);
    if (pair.after != nullptr) note_improvements(pair.after->installation.place.text(), decision);
    withhold_futile_confirmations(decision, result);
    const ResolvedInstallation& one = pair.after != nullptr ? *pair.after : *pair.before;
    const policy::Text* text = pair.after != nullptr ? one.setup.text(format) : nullptr;
    const auto placed = [&](policy::Finding& finding) {
      if (has_secret(one)) policy::forget_values(finding.what);
      return in_its_file(std::move(finding), one, text);
    };
    for (policy::Finding& finding : decision.findings)
      if (needs_both_states(finding) || is_error_only_in_update(finding.what))
        result.findings.push_back(placed(finding));
    for (auto& [finding, reason] : decision.suppressed) {
      if (!needs_both_states(finding)) continue;
      result.suppressed.push_back({placed(finding), reason});
      ++result.suppressed_count;
    }
  }

  [[nodiscard]] bool is_error_only_in_update(const Diagnostic& what) const {
    return what.code == code::overrides_no_rate_limit.code && what.severity == Severity::error &&
           !collector_.is_error(code::overrides_no_rate_limit);
  }

  // No webhook sees a file that is in no ConfigMap.
  void note_refusals(const InstallationPair& pair, TextFormat format,
                     const policy::Decision& update) {
    const TextSource* source = find_config_map_source(pair.after, format);
    if (source == nullptr || source->holder.is == policy::Holder::Is::file) return;
    for (const policy::Finding& finding : update.findings)
      if (denies(finding))
        refusals_[{finding.what.code, finding.what.tenant_name}].insert(
            pair.after->installation.place.text());
  }

  // Another rule may refuse what one rule lets pass.
  void note_improvements(const std::string& installation, const policy::Decision& update) {
    for (const policy::Finding& finding : update.findings)
      if (finding.excuse == policy::Excuse::improvement)
        improvements_[{finding.what.code, finding.what.tenant_name}].insert(installation);
    for (const policy::Finding& finding : update.findings) {
      const auto same = improvements_.find({finding.what.code, finding.what.tenant_name});
      if (same == improvements_.end() || finding.what.severity != Severity::error) continue;
      same->second.erase(installation);
      if (same->second.empty()) improvements_.erase(same);
    }
  }

  [[nodiscard]] PlacesByError take_improvements() { return std::move(improvements_); }
  [[nodiscard]] PlacesByError take_refusals() { return std::move(refusals_); }
  [[nodiscard]] std::vector<std::string> take_notes() { return std::move(notes_); }

  void add_unknown(std::string message, std::string hint, CheckResult& result) const {
    const auto loss = policy::make_uncertain_loss(policy_, result.namespace_name, options_.now,
                                                  std::move(message), std::move(hint));
    if (loss) collector_.add({loss->finding}, result, loss->handling);
  }

  // Charts have shortened the retention before, with the same values.
  void add_unread_chart(const helm::ChartVersion& before, const helm::ChartVersion& after,
                        CheckResult& result) const {
    const auto label = helm::label_of(after);
    const bool is_said = !result.findings.empty() || !result.suppressed.empty();
    if (is_said || !label || label == helm::label_of(before) || helm::is_recorded(after) ||
        is_same_minor(before, after))
      return;
    add_unknown("the chart changes to " + after.name + ' ' + after.version +
                    ", whose templates are not known here; traces may be lost",
                "compare the retention and the storage that both charts render; check --base "
                "does so with --render",
                result);
  }

  void add_fewer_live_stores(const InstallationPair& pair, CheckResult& result) const {
    if (auto what = tempo::check_fewer_live_stores(pair.before->setup.containers,
                                                   pair.after->setup.containers))
      collector_.add({{"check", policy::Mode::warn, {}, *std::move(what)}}, result);
  }

  [[nodiscard]] CheckResult of_pair(const InstallationPair& pair,
                                    const std::set<std::string, std::less<>>& onboarded) {
    CheckResult result = result_for(pair.after != nullptr ? *pair.after : *pair.before, options_);
    if (pair.after == nullptr)
      add_unknown(
          "the installation is gone, or cannot be paired with a new one; traces may be lost",
          "if it has moved, compare its retention and its storage yourself", result);
    else if (pair.before->setup != pair.after->setup || changes_namespace(pair))
      add_losses(pair, setup_with_version(policy_, options_.tempo, *pair.before), onboarded,
                 result);
    if (pair.after != nullptr && is_made_of_values(*pair.after))
      add_unread_chart(pair.before->installation.chart, pair.after->installation.chart, result);
    if (pair.after != nullptr) add_fewer_live_stores(pair, result);
    add_refused_changes(pair, TextFormat::overrides, result);
    const policy::Decision of_config =
        decide_update(policy_, options_, *pair.before, pair.after, TextFormat::config);
    note_refusals(pair, TextFormat::config, of_config);
    if (pair.after != nullptr) note_improvements(pair.after->installation.place.text(), of_config);
    add_losses_beside_broken_config(pair, of_config, result);
    withhold_futile_confirmations(of_config, result);
    return result;
  }

  [[nodiscard]] CheckResult of_unjudged(const std::string& file) const {
    CheckResult result = result_for({{{file}}}, options_);
    result.kind = "File";
    result.written = Written::file;
    result.installation.clear();
    add_unknown(
        "lines about retention, storage or multitenancy have changed; traces may be lost: the file "
        "is not judged",
        "compare what it renders before and after the change, or try --render", result);
    return result;
  }

 private:
  // `compared` is the copy of the installation's setup that the loss refers to.
  void add_loss(policy::Loss loss, const ResolvedInstallation& one, const policy::Setup& compared,
                CheckResult& result) const {
    loss.finding.rule = "check";
    loss.finding.key = loss.file == TextFormat::config ? config_key : "overrides.yaml";
    const auto* text = loss.text ? &one.setup.texts[compared.index_of_text(*loss.text)] : nullptr;
    ReportedFinding found = in_its_file(std::move(loss.finding), one, text);
    found.tenants = std::move(loss.tenants);
    collector_.add(std::move(found), result, loss.handling);
  }

  const policy::Policy& policy_;
  const CheckOptions& options_;
  policy::FindingCollector collector_{policy_.model(), options_.now};
  Errors errors_;
  PlacesByError refusals_;
  PlacesByError improvements_;
  std::vector<std::string> notes_;
};

bool has_backend(const ResolvedInstallation& declaration, std::string_view name) {
  const auto object = nlohmann::json::parse(declaration.sources.front().object, nullptr, false);
  const auto backend = nlohmann::json::json_pointer("/metadata/annotations") /
                       std::string(tempo::backend_annotation);
  return object.contains(backend) && object.at(backend) == std::string(name);
}

void add_access_changes(const InstallationPair& pair, const std::string& place,
                        std::chrono::sys_seconds now, Comparison& comparison) {
  const tempo::DeclaredObjects before = declared_objects(pair.before);
  const tempo::DeclaredObjects after = declared_objects(pair.after);
  auto changes = tempo::access_changes(before, after);
  if (changes.empty()) return;
  for (const ResolvedInstallation* side : {pair.before, pair.after}) {
    if (side == nullptr || !has_secret(*side)) continue;
    comparison.access_changes.emplace_back(place, "access changes in values from a Secret");
    return;
  }
  for (tempo::AccessChange& change : changes)
    comparison.access_changes.emplace_back(place, std::move(change.line));
  if (has_backend(pair.after != nullptr ? *pair.after : *pair.before, tempo::admin_api_backend))
    for (std::string& line : tempo::describe_unrevoked_tokens(before, after, now))
      comparison.access_changes.emplace_back(place, std::move(line));
  if (pair.after == nullptr || !has_backend(*pair.after, tempo::gateway_backend)) return;
  for (tempo::ClientRestart& restart : tempo::find_required_client_restarts(before, after, now))
    comparison.restarts.emplace_back(place, std::move(restart));
}

// Those that are declared only now, and could not write before. "single-tenant" has all traces from
// before multitenancy.
std::set<std::string, std::less<>> onboarded_tenants(const InstallationPair& pair,
                                                     const State& before, const State& after) {
  if (pair.after == nullptr || !pair.before->installation.provisioning.enforces_tokens) return {};
  const auto known = declared_tenants(*pair.before, before.installed);
  std::set<std::string, std::less<>> names;
  for (const auto& [name, tenant] : declared_tenants(*pair.after, after.installed))
    if (!known.empty() && !known.contains(name) && name != "single-tenant") names.insert(name);
  return names;
}

}  // namespace

Comparison compare(const policy::Policy& policy, const CheckOptions& options, const State& before,
                   const State& after, const std::vector<InstallationPair>& pairs, Errors errors) {
  InstallationComparer comparer(policy, options, errors);
  Comparison comparison;
  CheckReport& report = comparison.report;
  std::set<std::string> reported;  // files
  for (const InstallationPair& pair : pairs)
    if (pair.before != nullptr &&
        keep_if_found(comparer.of_pair(pair, onboarded_tenants(pair, before, after)), report) &&
        pair.after)
      reported.merge(source_files_of(*pair.after));
  if (pairs.size() > 1) comparer.report_shared_stores(before, pairs, report);
  for (const std::string& file : find_risky_unjudged_changes(before, after))
    if (!reported.contains(file)) keep_if_found(comparer.of_unjudged(file), report);

  const State old{.installed = {.tempos = before.installed.declarations, .declarations = {}},
                  .name_of = before.name_of};
  const State now{.installed = {.tempos = after.installed.declarations, .declarations = {}},
                  .name_of = after.name_of};
  for (const InstallationPair& pair : pair_installations(old, now)) {
    CheckResult result = result_for(pair.after != nullptr ? *pair.after : *pair.before, options);
    add_access_changes(pair, result.installation, options.now.value(), comparison);
    if (pair.before == nullptr) continue;
    comparer.add_refused_changes(pair, TextFormat::declared_tenants, result);
    keep_if_found(std::move(result), report);
  }
  comparison.refusals = comparer.take_refusals();
  comparison.improvements = comparer.take_improvements();
  comparison.notes = comparer.take_notes();
  return comparison;
}

CheckReport compare_upgrade(const policy::Policy& policy, const CheckOptions& options,
                            const State& before, const State& after) {
  InstallationComparer comparer(policy, options, Errors::reported);
  CheckReport report;
  for (const InstallationPair& pair : pair_installations(before, after)) {
    if (pair.before == nullptr || pair.after == nullptr) continue;
    policy::Setup today = pair.before->setup;
    const auto running = find_upgrade_start(options, {today.image_tag}).version;
    if (!running || *running >= options.tempo.version.value().version) continue;
    today.version = policy::ChosenVersion{.version = *running, .doubt = {}, .other_versions = {}};
    CheckResult result = result_for(*pair.after, options);
    comparer.add_losses(pair, today, {}, result);
    const helm::ChartVersion& chart = pair.before->installation.chart;
    const auto next = helm::chart_for(chart.name, to_string(options.tempo.version->version));
    if (next && is_made_of_values(*pair.before)) comparer.add_unread_chart(chart, *next, result);
    keep_if_found(std::move(result), report);
  }
  return report;
}

}  // namespace tempo_admission::check
