#include "tempo_admission/check/check.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <variant>
#include <vector>
#include "check/compare/harmful_edits.hpp"
#include "check/compare/hidden_errors.hpp"
#include "check/compare/unpinned_charts.hpp"
#include "check/compare/unpinned_images.hpp"
#include "check/engine.hpp"
#include "check/fix/fix_texts.hpp"
#include "check/fix/upgrade_plan.hpp"
#include "check/judge/neighbours.hpp"
#include "check/judge/provisioning.hpp"
#include "check/judge/shared_stores.hpp"
#include "check/judge/upgrade_start.hpp"
#include "check/resolve/listing.hpp"
#include "check/resolve/parts.hpp"
#include "check/resolve/resolve.hpp"
#include "check/resolve/resolved.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/resolved_installation.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/neighbours.hpp"
#include "tempo_admission/kube/json_patch.hpp"
#include "tempo_admission/policy/finding_collector.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/tempo/fixing.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::check {
namespace {

// Replaces each annotation value that the policy read with `fromFile` by the name of that file.
// Such values may be secret, and reports end up in CI logs.
void redact_values_read_from_files(std::vector<kube::PatchOp>& patch,
                                   const std::map<std::string, std::string>& file_of_value) {
  const auto hide = [&file_of_value](std::string& value) {
    const auto file = file_of_value.find(value);
    if (file != file_of_value.end()) value = "<from file " + file->second + ">";
  };
  for (kube::PatchOp& op : patch) {
    if (auto* value = std::get_if<std::string>(&op.value)) {
      hide(*value);
      continue;
    }
    for (auto& entry : std::get<std::map<std::string, std::string>>(op.value)) hide(entry.second);
  }
}

CheckRun finalize_run(CheckRun run, const CheckOptions& options) {
  assign_results_to_installations(options.installations, run.report);
  mark_already_upgraded(options, run.report);
  for (CheckResult& result : run.report.results)
    redact_values_read_from_files(result.patch, options.file_of_value);
  return run;
}

// Runs check_texts(). For Helm values that the user listed, it also checks each `--values` file
// alone, to find errors that a later file hides. A chart without a version is also checked as the
// newest release, except in an upgrade, which selects the chart itself.
CheckRun check_including_overridden_values(const policy::Policy& policy,
                                           const CheckOptions& options,
                                           std::vector<NamedText> texts) {
  if (options.input != InputKind::helm_values)
    return check_texts(policy, options, std::move(texts));
  CheckRun run = check_texts(policy, options, texts);
  if (!run.unpinned_releases.empty() && !options.tempo.upgraded_from)
    report_findings_for_newest_charts(policy, options, texts, run);
  if (options.installations.empty())
    report_hidden_errors(policy, options, std::move(texts), run.report);
  return run;
}

CheckReport check_for_tempo_version(const policy::Policy& policy, CheckOptions options,
                                    tempo::Version version, const std::vector<NamedText>& texts) {
  options.tempo.version = tempo::ParsedVersion{.version = version};
  options.tempo.upgraded_from.reset();
  return check_including_overridden_values(policy, options, texts).report;
}

// Returns the callbacks that fix_texts() needs. They must not outlive `policy` and `options`.
Checks make_fix_callbacks(const policy::Policy& policy, const CheckOptions& options) {
  const auto check = [&policy](const CheckOptions& fix_options, std::vector<NamedText> texts) {
    return check_including_overridden_values(policy, fix_options, std::move(texts));
  };
  const auto loses_traces = [&policy, &options](const auto& before, const auto& after) {
    return edits_may_lose_traces(policy, options, resolve_all(policy, options, before).parts,
                                 resolve_all(policy, options, after).parts);
  };
  return {.check = check, .loses_traces = loses_traces};
}

void add_installation_finding(const policy::Policy& policy, const CheckOptions& options,
                              InstallationFinding finding, CheckReport& report) {
  auto& [place, diagnostic, tempo] = finding;
  const Position position = diagnostic.position = {place.line, 1};
  const std::string& namespace_name = place.namespace_name;
  const policy::FindingCollector collector(policy.model(), options.now);
  collector.add({.finding = {"check", policy::Mode::warn, {}, std::move(diagnostic)},
                 .in_file = position,
                 .installations = {tempo.text()}},
                report.results.emplace_back(make_empty_file_result(
                    place, namespace_name.empty() ? options.namespace_name : namespace_name)));
}

}  // namespace

CheckRun check_all(const policy::Policy& policy, const CheckOptions& options,
                   std::vector<NamedText> texts) {
  const auto is_unpinned = [](const auto* installation) {
    return find_container_with_unpinned_image(*installation) != nullptr;
  };
  if (std::ranges::none_of(options.installations, is_unpinned))
    return finalize_run(check_including_overridden_values(policy, options, std::move(texts)),
                        options);
  CheckRun run = check_including_overridden_values(policy, options, texts);
  const auto recheck = [&](auto version) {
    return check_for_tempo_version(policy, options, version, texts);
  };
  report_unpinned_images(options, recheck, policy::FindingCollector(policy.model(), options.now),
                         run.report);
  return finalize_run(std::move(run), options);
}

CheckRun resolve_all(const policy::Policy& policy, const CheckOptions& options,
                     std::vector<NamedText> texts) {
  ResolvedInputs resolved = resolve(policy, options, std::move(texts));
  resolved.initial_run.parts = collect_partial_installations(policy, resolved);
  return std::move(resolved.initial_run);
}

CheckRun apply_automatic_fixes(const policy::Policy& policy, const CheckOptions& options,
                               std::vector<NamedText> texts, const FixTarget& target) {
  const Checks checks = make_fix_callbacks(policy, options);
  return finalize_run(fix_texts(options, std::move(texts), checks, target), options);
}

void predict_fixes(const policy::Policy& policy, const CheckOptions& options,
                   std::vector<NamedText> texts, const FixTarget& target, CheckReport& report) {
  const auto has_edits = [](const CheckResult& result) {
    return std::ranges::any_of(result.findings,
                               [&](const auto& reported) { return has_fix(result, reported); });
  };
  if (std::ranges::none_of(report.results, has_edits)) return;
  CheckOptions uncapped = options;  // A finding beyond the cap would look as if it were fixed.
  uncapped.tempo.max_findings = tempo::no_findings_cap;
  const CheckRun fixed = apply_automatic_fixes(policy, uncapped, std::move(texts), target);
  note_fix_outcomes(fixed.report, report);
}

CheckRun plan_upgrade(const policy::Policy& policy, const CheckOptions& options,
                      const std::vector<NamedText>& texts) {
  const Checks checks = make_fix_callbacks(policy, options);
  CheckRun run = checks.check(options, texts);
  std::set<tempo::Version> running;
  for (const CheckResult& result : run.report.results)
    if (result.upgraded_from) running.insert(*result.upgraded_from);
  for (const tempo::Version version : running)
    note_new_findings(check_for_tempo_version(policy, options, version, texts), version,
                      run.report);
  const FixTarget nowhere{[](const NamedText&, const NamedText&) { return Result<void>(); }};
  note_fix_outcomes_and_uncovered_errors(fix_texts(options, texts, checks, nowhere).report,
                                         run.report);
  return finalize_run(std::move(run), options);
}

CheckReport check_links(const policy::Policy& policy, const CheckOptions& options,
                        std::span<const discovery::Link> links) {
  CheckReport report;
  report_network_link_problems(links, options.namespace_name,
                               policy::FindingCollector(policy.model(), options.now), report);
  return report;
}

void check_failure_policies(const policy::Policy& policy, const CheckOptions& options,
                            std::span<const discovery::Installation> installations,
                            CheckReport& report) {
  std::set<std::vector<std::string>> reported;  // Several overlays may deploy one release.
  for (const discovery::Installation& installation : installations) {
    if (!installation.reinstalled_by) continue;
    Place place = *installation.reinstalled_by;
    // A HelmChart is usually in kube-system, but a suppression names Tempo's namespace.
    if (installation.recipe) place.namespace_name = installation.recipe->namespace_name;
    if (!reported.insert({place.file, place.namespace_name, installation.name}).second) continue;
    const Diagnostic problem = diagnostic(
        code::manifest_reinstalled_on_failure, {},
        "k3s uninstalls this release if an upgrade fails, for example because the webhook refuses "
        "one of its objects",
        "set spec.failurePolicy to 'retry' here, or to 'abort' before helm-controller 0.17.6");
    add_installation_finding(policy, options, {place, problem, installation.place}, report);
  }
}

void check_installations(const policy::Policy& policy, const CheckOptions& options,
                         std::vector<ResolvedInstallation> parts, CheckReport& report) {
  const ResolvedInstallations installations =
      merge_partial_installations(policy, options.tempo, std::move(parts));
  auto findings = check_provisioning(policy, options, installations);
  std::ranges::move(find_storage_conflicts(policy, options, installations.tempos),
                    std::back_inserter(findings));
  for (InstallationFinding& finding : findings)
    add_installation_finding(policy, options, std::move(finding), report);
}

}  // namespace tempo_admission::check
