#include "tempo_admission/check/comparison.hpp"

#include <algorithm>
#include <chrono>
#include <functional>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>
#include "check/compare/change_rules.hpp"
#include "check/compare/empty_revocations.hpp"
#include "check/compare/newer_charts.hpp"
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
#include "tempo_admission/policy/chosen_version.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/disclosure.hpp"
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

CheckResult make_empty_result_for_installation(const ResolvedInstallation& resolved,
                                               const CheckOptions& options) {
  const discovery::Installation& installation = resolved.installation;
  const std::string namespace_name = resolved.namespace_name();
  CheckResult result;
  result.file = installation.place.file;
  result.line = installation.place.line;
  result.kind = "Installation";
  result.namespace_name = namespace_name.empty() ? options.namespace_name : namespace_name;
  result.name = installation.name.empty() ? installation.place.file : installation.name;
  result.written = Written::part_of_file;
  result.installation = installation.place.text();
  return result;
}

// Returns the namespace for which the user must confirm a loss of traces, or "" if a confirmation
// for any namespace will do. "default" counts as unknown, because Helm uses it for every release
// that has no namespace.
std::string namespace_for_confirming_trace_loss(const ResolvedInstallation& resolved,
                                                const CheckOptions& options) {
  std::string namespace_name = resolved.namespace_name();
  if (!namespace_name.empty() && namespace_name != "default") return namespace_name;
  return options.has_explicit_namespace() ? options.namespace_name : "";
}

bool changes_namespace(const InstallationPair& pair) {
  const std::string before = pair.before->namespace_name();
  const std::string after = pair.after->namespace_name();
  return !before.empty() && !after.empty() && before != after;
}

bool has_secret(const ResolvedInstallation& resolved) {
  return std::ranges::any_of(resolved.setup.texts, &policy::Text::is_secret);
}

bool reaches_webhook(const ResolvedInstallation* resolved, TextFormat format) {
  const TextSource* source = find_config_map_source(resolved, format);
  return source != nullptr && source->holder.is != policy::Holder::Is::file;
}

// Returns whether the installation is a values file that no release is known to use, and that the
// report lists as not judged.
bool is_unjudged_values_file(const ResolvedInstallation& resolved) {
  return resolved.installation.tool == discovery::Tool::values && !resolved.setup.gaps.empty();
}

// Returns the finding with its location in the user's files. `text` is the file of `resolved` that
// the finding's position refers to. If `text` is null, the finding gets no location.
ReportedFinding locate_finding(policy::Finding finding, const ResolvedInstallation& resolved,
                               const policy::Text* text) {
  ReportedFinding reported{.finding = std::move(finding)};
  if (text == nullptr) return reported;
  const TextSource& source = resolved.sources[resolved.setup.index_of_text(*text)];
  const Position position = reported.finding.what.position;
  if (const Place place = source.place_of(*text, position); place.line > 0) {
    reported.file = place.file;
    reported.in_file = Position{place.line, text->position_in_users_file(position).column};
  } else {
    reported.finding.what.position = {};  // a line of the chart's output would not help
  }
  return reported;
}

bool add_result_if_not_empty(CheckResult result, CheckReport& report) {
  if (result.findings.empty() && result.suppressed.empty()) return false;
  report.results.push_back(std::move(result));
  return true;
}

// Returns true for a finding that only a comparison of the old and new files can produce. All other
// findings are already reported by the ordinary check of the new files.
bool is_only_found_by_comparison(const policy::Finding& finding) {
  return catalog_row(finding.what).is_about_update ||
         finding.evidence.has(policy::Evidence::inherited);
}

// Reports tenants that lose traces although the new tempo.yaml is broken. A broken tempo.yaml does
// not tell which overrides file Tempo reads, so the usual comparison finds nothing. If both files
// share a ConfigMap, the webhook's decision on its `update` still shows the losses.
void report_trace_losses_despite_broken_config(const InstallationPair& pair,
                                               const policy::Decision& update,
                                               CheckResult& result) {
  const bool has_findings = !result.findings.empty() || !result.suppressed.empty();
  if (has_findings || pair.after == nullptr || update.tempo_accepts != false ||
      has_secret(*pair.after) ||
      find_config_map_source(pair.after, TextFormat::overrides) != nullptr)
    return;
  for (const policy::Finding& finding : update.findings)
    if (!finding.loss.losing_tenants.empty())
      result.findings.push_back({.finding = finding, .tenants = finding.loss.losing_tenants});
}

// Removes the advice on how to confirm a loss of traces if the update also violates the policy's
// bound on retention, because confirming cannot override that bound. The webhook does the same.
void drop_confirmation_hints_if_retention_denied(const policy::Decision& update,
                                                 CheckResult& result) {
  if (std::ranges::none_of(update.findings, policy::denies_for_retention)) return;
  for (ReportedFinding& reported : result.findings)
    reported.finding.loss.confirmation = reported.finding.loss.owners_entry = std::string();
}

class InstallationComparer {
 public:
  InstallationComparer(const policy::Policy& policy, const CheckOptions& options, Errors errors)
      : policy_(policy), options_(options), errors_(errors) {}

  // Reports the traces that the change would lose. `before` is the setup of `pair.before`, with its
  // version filled in.
  void report_trace_losses(const InstallationPair& pair, const policy::Setup& before,
                           const std::set<std::string, std::less<>>& onboarded,
                           CheckResult& result) {
    const ResolvedInstallation& resolved = *pair.after;
    const policy::Setup after = setup_with_chosen_tempo_version(policy_, options_.tempo, resolved);
    const LossDoubt doubt = find_doubt_about_losses(pair);
    const std::string namespace_name = namespace_for_confirming_trace_loss(resolved, options_);
    const policy::Change change{.before = before,
                                .after = after,
                                .namespace_name = namespace_name,
                                .writer = resolved.writer(),
                                .now = options_.now,
                                .is_upgrade = options_.tempo.upgraded_from.has_value(),
                                .changes_namespace = changes_namespace(pair),
                                .hides_errors = errors_ == Errors::hidden,
                                .onboarded = onboarded,
                                .effort = options_.effort_for_losses,
                                .release = options_.release,
                                .reaches_webhook = reaches_webhook(&resolved, TextFormat::config),
                                .doubt = doubt.reason};
    for (policy::Loss& loss : decide(policy_, change)) {
      if (loss.is_of_new_tenant) {
        notes_.push_back(
            result.installation +
            ": a new team loses nothing, unless older traces are stored under its name: " +
            loss.finding.what.message);
        continue;
      }
      if (loss.is_doubted && !doubt.hint.empty()) loss.finding.what.hint = doubt.hint;
      report_trace_loss(std::move(loss), resolved, after, result);
    }
  }

  void report_trace_losses_in_shared_storage(const State& before,
                                             const std::vector<InstallationPair>& pairs,
                                             CheckReport& report) {
    const TraceStoreUserIndex old_users(policy_, options_, before.installed.tempos);
    for (const InstallationPair& pair : pairs) {
      if (pair.after == nullptr ||
          (pair.before != nullptr && pair.before->setup == pair.after->setup))
        continue;
      CheckResult result = make_empty_result_for_installation(*pair.after, options_);
      report_traces_deleted_from_other_installations(pair, old_users, result);
      add_result_if_not_empty(std::move(result), report);
    }
  }

  // Reports the traces that other installations lose because `pair.after` starts to delete old
  // traces from a store that they use too. If it already did so before the change,
  // report_trace_losses() reports the effects instead.
  void report_traces_deleted_from_other_installations(const InstallationPair& pair,
                                                      const TraceStoreUserIndex& old_users,
                                                      CheckResult& result) {
    const auto new_user = resolve_trace_store_user(policy_, options_, *pair.after);
    const auto old_user =
        pair.before ? resolve_trace_store_user(policy_, options_, *pair.before) : std::nullopt;
    if (!new_user || (old_user && old_user->store.deletes_old_traces &&
                      old_user->store.address == new_user->store.address))
      return;
    const std::string namespace_name = namespace_for_confirming_trace_loss(*pair.after, options_);
    for (const TraceStoreUser* other : old_users.find_users_losing_traces_to(*new_user)) {
      if (other->tempo == pair.before) continue;
      const policy::Change change{other->setup, new_user->setup, namespace_name,
                                  pair.after->writer(), options_.now};
      for (policy::Loss& loss : find_shared_storage_losses(policy_, change, other->name()))
        report_trace_loss(std::move(loss), *pair.after, new_user->setup, result);
    }
  }

  // Reports the findings about the update of the file of type `format` that a check of the new file
  // alone cannot produce.
  void report_update_rule_violations(const InstallationPair& pair, TextFormat format,
                                     CheckResult& result) {
    policy::Decision decision = decide_update(policy_, options_, *pair.before, pair.after, format);
    record_webhook_refusals(pair, format, decision);
    if (pair.after != nullptr)
      record_errors_tolerated_as_improvements(pair.after->installation.place.text(), decision);
    drop_confirmation_hints_if_retention_denied(decision, result);
    const ResolvedInstallation& resolved = pair.after != nullptr ? *pair.after : *pair.before;
    const policy::Text* text = pair.after != nullptr ? resolved.setup.text(format) : nullptr;
    const auto locate = [&](policy::Finding& finding) {
      if (has_secret(resolved)) finding = policy::hidden_for_secret(finding);
      return locate_finding(std::move(finding), resolved, text);
    };
    for (policy::Finding& finding : decision.findings)
      if (is_only_found_by_comparison(finding) || is_error_only_in_update(finding.what))
        result.findings.push_back(locate(finding));
    for (auto& [finding, reason] : decision.suppressed) {
      if (!is_only_found_by_comparison(finding)) continue;
      result.suppressed.push_back({locate(finding), reason});
      ++result.suppressed_count;
    }
  }

  [[nodiscard]] bool is_error_only_in_update(const Diagnostic& diagnostic) const {
    if (diagnostic.detail == Detail::loses_processors) return true;
    return diagnostic.code == code::overrides_no_rate_limit.code &&
           diagnostic.severity == Severity::error &&
           !collector_.is_error(code::overrides_no_rate_limit);
  }

  // Records the errors for which the webhook would refuse the update. Files outside a ConfigMap are
  // skipped, because they never reach the webhook.
  void record_webhook_refusals(const InstallationPair& pair, TextFormat format,
                               const policy::Decision& update) {
    if (!reaches_webhook(pair.after, format)) return;
    for (const policy::Finding& finding : update.findings)
      if (denies(finding))
        refusals_[{finding.what.code, finding.what.tenant_name}].insert(
            pair.after->installation.place.text());
  }

  // Records the errors that the webhook tolerates because the update only improves the tenant that
  // has them. An error is left out if another rule still reports it as an error.
  void record_errors_tolerated_as_improvements(const std::string& installation,
                                               const policy::Decision& update) {
    for (const policy::Finding& finding : update.findings)
      if (finding.excuse == policy::Excuse::improvement)
        improvements_[{finding.what.code, finding.what.tenant_name}].insert(installation);
    for (const policy::Finding& finding : update.findings) {
      const auto entry = improvements_.find({finding.what.code, finding.what.tenant_name});
      if (entry == improvements_.end() || finding.what.severity != Severity::error) continue;
      entry->second.erase(installation);
      if (entry->second.empty()) improvements_.erase(entry);
    }
  }

  [[nodiscard]] PlacesByError take_tolerated_errors() { return std::move(improvements_); }
  [[nodiscard]] PlacesByError take_webhook_refusals() { return std::move(refusals_); }
  [[nodiscard]] std::vector<std::string> take_notes() { return std::move(notes_); }

  void report_possible_loss(std::string message, std::string hint, CheckResult& result,
                            policy::EvidenceSet evidence = {}) const {
    auto loss = policy::make_possible_loss_finding(policy_, result.namespace_name, options_.now,
                                                   std::move(message), std::move(hint));
    if (!loss) return;
    loss->finding.evidence.add(evidence);
    collector_.add({loss->finding}, result, loss->handling);
  }

  // Says nothing if a loss already fails the run, because that finding is the more exact one.
  void report_uncompared_change(const InstallationPair& pair, CheckResult& result) const {
    const auto change = find_uncompared_change(pair);
    if (!change || !result.allowed()) return;
    report_possible_loss(
        change->message, change->hint, result,
        policy::evidence_if(change->needs_confirmation, policy::Evidence::unverifiable));
  }

  void report_live_store_scale_down(const InstallationPair& pair, CheckResult& result) const {
    if (auto diagnostic = tempo::check_live_store_scale_down(pair.before->setup.containers,
                                                             pair.after->setup.containers))
      collector_.add({{"check", policy::Mode::warn, {}, *std::move(diagnostic)}}, result);
  }

  void report_empty_revocations(const InstallationPair& pair, const State& before,
                                CheckResult& result) const {
    for (Diagnostic& diagnostic :
         find_empty_revocations(pair, before.installed.declarations, options_.now.value()))
      collector_.add({{"check", policy::Mode::enforce, {}, std::move(diagnostic)}}, result);
  }

  [[nodiscard]] CheckResult compare_pair(const InstallationPair& pair,
                                         const std::set<std::string, std::less<>>& onboarded) {
    CheckResult result = make_empty_result_for_installation(
        pair.after != nullptr ? *pair.after : *pair.before, options_);
    if (pair.after == nullptr)
      report_possible_loss(
          "the installation is gone, or cannot be paired with a new one; traces may be lost",
          "if it has moved, compare its retention and its storage yourself", result);
    else if (pair.before->setup != pair.after->setup || changes_namespace(pair))
      report_trace_losses(pair,
                          setup_with_chosen_tempo_version(policy_, options_.tempo, *pair.before),
                          onboarded, result);
    if (pair.after != nullptr) report_uncompared_change(pair, result);
    if (pair.after != nullptr) report_live_store_scale_down(pair, result);
    report_update_rule_violations(pair, TextFormat::overrides, result);
    const policy::Decision config_decision =
        decide_update(policy_, options_, *pair.before, pair.after, TextFormat::config);
    record_webhook_refusals(pair, TextFormat::config, config_decision);
    if (pair.after != nullptr)
      record_errors_tolerated_as_improvements(pair.after->installation.place.text(),
                                              config_decision);
    report_trace_losses_despite_broken_config(pair, config_decision, result);
    drop_confirmation_hints_if_retention_denied(config_decision, result);
    return result;
  }

  [[nodiscard]] CheckResult make_warning_for_changed_unchecked_file(const std::string& file) const {
    CheckResult result = make_empty_result_for_installation({{{file}}}, options_);
    result.kind = "File";
    result.written = Written::file;
    result.installation.clear();
    report_possible_loss(
        "lines about retention, storage or multitenancy have changed; traces may be lost: the file "
        "is not judged",
        "compare what it renders before and after the change, or try --render", result);
    return result;
  }

 private:
  // `compared` is the copy of `resolved.setup` that `loss.text` points into.
  void report_trace_loss(policy::Loss loss, const ResolvedInstallation& resolved,
                         const policy::Setup& compared, CheckResult& result) const {
    loss.finding.rule = "check";
    if (loss.finding.what.code == code::change_not_known.code && !loss.is_doubted &&
        is_unjudged_values_file(resolved))
      loss.finding.evidence.add(policy::Evidence::incomplete);
    loss.finding.key = loss.file == TextFormat::config ? config_key : "overrides.yaml";
    const auto* text =
        loss.text ? &resolved.setup.texts[compared.index_of_text(*loss.text)] : nullptr;
    ReportedFinding reported = locate_finding(std::move(loss.finding), resolved, text);
    reported.tenants = std::move(loss.tenants);
    collector_.add(std::move(reported), result, loss.handling);
  }

  const policy::Policy& policy_;
  const CheckOptions& options_;
  policy::FindingCollector collector_{policy_.model(), options_.now};
  Errors errors_;
  PlacesByError refusals_;
  PlacesByError improvements_;
  std::vector<std::string> notes_;
};

bool is_for_gateway(const ResolvedInstallation* declaration) {
  if (declaration == nullptr) return false;
  const auto object = nlohmann::json::parse(declaration->sources.front().object, nullptr, false);
  const auto backend = nlohmann::json::json_pointer("/metadata/annotations") /
                       std::string(tempo::backend_annotation);
  return object.contains(backend) && object.at(backend) == std::string(tempo::gateway_backend);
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
  if (!is_for_gateway(pair.after)) return;
  for (tempo::ClientRestart& restart : tempo::find_required_client_restarts(before, after, now))
    comparison.restarts.emplace_back(place, std::move(restart));
}

// Returns the newly declared tenants that could not write before the change, except
// `single-tenant`, which may hold traces from before multitenancy.
std::set<std::string, std::less<>> find_newly_onboarded_tenants(const InstallationPair& pair,
                                                                const State& before,
                                                                const State& after) {
  if (pair.after == nullptr || !pair.before->installation.provisioning.enforces_tokens) return {};
  const auto old_tenants = declared_tenants(*pair.before, before.installed);
  std::set<std::string, std::less<>> names;
  for (const auto& [name, tenant] : declared_tenants(*pair.after, after.installed))
    if (!old_tenants.empty() && !old_tenants.contains(name) && name != "single-tenant")
      names.insert(name);
  return names;
}

}  // namespace

Comparison compare(const policy::Policy& policy, const CheckOptions& options, const State& before,
                   const State& after, const std::vector<InstallationPair>& pairs, Errors errors) {
  InstallationComparer comparer(policy, options, errors);
  Comparison comparison;
  CheckReport& report = comparison.report;
  std::set<std::string> reported_files;
  for (const InstallationPair& pair : pairs)
    if (pair.before != nullptr &&
        add_result_if_not_empty(
            comparer.compare_pair(pair, find_newly_onboarded_tenants(pair, before, after)),
            report) &&
        pair.after)
      reported_files.merge(source_files_of(*pair.after));
  if (pairs.size() > 1) comparer.report_trace_losses_in_shared_storage(before, pairs, report);
  for (const std::string& file : find_unchecked_files_with_risky_changes(before, after))
    if (!reported_files.contains(file))
      add_result_if_not_empty(comparer.make_warning_for_changed_unchecked_file(file), report);

  const State old_declarations{
      .installed = {.tempos = before.installed.declarations, .declarations = {}},
      .name_of = before.name_of};
  const State new_declarations{
      .installed = {.tempos = after.installed.declarations, .declarations = {}},
      .name_of = after.name_of};
  for (const InstallationPair& pair : pair_installations(old_declarations, new_declarations)) {
    CheckResult result = make_empty_result_for_installation(
        pair.after != nullptr ? *pair.after : *pair.before, options);
    add_access_changes(pair, result.installation, options.now.value(), comparison);
    if (pair.before == nullptr) continue;
    comparer.report_update_rule_violations(pair, TextFormat::declared_tenants, result);
    if (is_for_gateway(pair.after)) comparer.report_empty_revocations(pair, before, result);
    add_result_if_not_empty(std::move(result), report);
  }
  comparison.refusals = comparer.take_webhook_refusals();
  comparison.improvements = comparer.take_tolerated_errors();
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
    const auto running = find_pre_upgrade_version(options, {today.image_tag}).version;
    if (!running || *running >= options.tempo.version.value().version) continue;
    today.version = policy::ChosenVersion{.version = *running, .doubt = {}, .other_versions = {}};
    CheckResult result = make_empty_result_for_installation(*pair.after, options);
    comparer.report_trace_losses(pair, today, {}, result);
    add_result_if_not_empty(std::move(result), report);
  }
  return report;
}

}  // namespace tempo_admission::check
