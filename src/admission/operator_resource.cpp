// TempoStack and TempoMonolithic: the findings of `check`, and on an update those of `check
// --base`.
#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "admission/manifest.hpp"
#include "admission/rollout.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/check/check.hpp"
#include "tempo_admission/check/cluster_texts.hpp"
#include "tempo_admission/check/comparison.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/resolved_installation.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/json_comparison.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/finding_collector.hpp"
#include "tempo_admission/policy/finding_identity.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/rollouts.hpp"

namespace tempo_admission::admission {
namespace {

constexpr std::string_view resource_field = "spec";
constexpr std::size_t max_resource_values = 10'000;
constexpr std::size_t max_resource_bytes = 256U << 10;
constexpr std::uint64_t max_resource_steps = 1'000'000;

// nullopt if the object is too large.
std::optional<check::CheckRun> check_resource(const Rollout& rollout, const policy::Policy& policy,
                                              const kube::Object& object) {
  Effort effort(max_resource_steps);
  auto manifest =
      manifest_of(object.json(), rollout.form(max_resource_values, max_resource_bytes),
                  {resource_field, "status.tempoVersion", "status.operatorVersion"}, effort);
  if (!manifest) return std::nullopt;
  check::CheckOptions options = rollout.options();
  options.wants_parts = true;
  check::CheckRun run =
      check_all(policy, options, check::texts_of({{"resource", *std::move(manifest)}}));
  for (check::ResolvedInstallation& part : run.parts)
    part.installation.resource_kind = rollout.request.kind.kind;
  return run;
}

// The parts of `spec` from which the operator takes retentions, storage and tenants.
constexpr std::array parts_that_keep_traces = {
    "env",       "envFrom",          "extraConfig",
    "images",    "limits.perTenant", "multitenancy",
    "retention", "storage",          "template.gateway.enabled",
    "tenants"};

bool changes_what_keeps_traces(const kube::AdmissionRequest& request) {
  const auto part_of = [](const kube::Object& object, std::string_view path) {
    kube::JsonValue value = object.json()[resource_field];
    for (const std::string_view name : names_in_path(path)) value = value[name];
    return value;
  };
  return std::ranges::any_of(parts_that_keep_traces, [&](std::string_view path) {
    return !are_equal(part_of(request.old_object, path), part_of(request.object, path));
  });
}

bool has_certain_loss(check::CheckReport& report) {
  bool has_one = false;
  for (check::CheckResult& result : report.results)
    for_each_finding(result, [&](const check::ReportedFinding& found) {
      has_one |= found.finding.what.code == code::change_loses_traces.code;
    });
  return has_one;
}

check::CheckReport changes_between(Rollout& rollout, const policy::Policy& policy,
                                   check::CheckRun before, check::CheckRun after) {
  // A third is enough for as many tenants as fit into a resource.
  Effort effort(policy::budget_of(rollout.policy).steps / 3);
  check::CheckOptions options = rollout.options();
  options.effort_for_losses = &effort;
  const check::State old{join_parts(policy, options.tempo, std::move(before.parts))};
  const check::State now{join_parts(policy, options.tempo, std::move(after.parts))};
  // An error that is only a warning stops nothing, so it must not hide a loss.
  const check::Errors errors =
      rollout.rule.mode == policy::Mode::enforce ? check::Errors::reported : check::Errors::hidden;
  auto report = compare(policy, options, old, now, pair_installations(old, now), errors).report;
  if (!effort.is_spent() || has_certain_loss(report)) return report;
  if (changes_what_keeps_traces(rollout.request)) rollout.add_uncompared(resource_field);
  return {};
}

std::set<std::string> findings_in(const check::CheckReport& report) {
  std::set<std::string> all;
  for (const check::CheckResult& result : report.results)
    for (const check::ReportedFinding& found : result.findings)
      all.insert(policy::identity_across_states(found.finding.what));
  return all;
}

// The engine has weighed these findings, but it knows neither `operatorMode` nor what is `old`.
void take_findings(check::CheckReport report, const std::set<std::string>& old, Rollout& rollout) {
  const policy::FindingCollector collector = rollout.collector();
  const auto in_review = [&](policy::Finding finding) {
    finding.mode = collector.mode_in_rollout(finding);
    if (old.contains(policy::identity_across_states(finding.what)) &&
        has_ratchet_for(rollout.policy, finding)) {
      finding.evidence.add({policy::Evidence::old, policy::Evidence::protects_no_pod});
      collector.weigh(finding);
    }
    return rollout.as_own(resource_field, std::move(finding));
  };
  policy::Decision& decision = rollout.decision;
  for (check::CheckResult& result : report.results) {
    for (check::ReportedFinding& found : result.findings)
      decision.findings.push_back(in_review(std::move(found.finding)));
    for (check::SuppressedReport& one : result.suppressed)
      decision.suppressed.push_back({in_review(std::move(one.reported.finding)), one.reason});
    decision.suppressed_count += result.suppressed_count;
  }
}

void note_too_large(Rollout& rollout) {
  const bool may_lose =
      rollout.request.old_object.present() && changes_what_keeps_traces(rollout.request);
  rollout.add_too_large(resource_field, may_lose);
}

}  // namespace

// The operator writes finalizers and annotations, and must never be held up.
void judge_operator_resource(Rollout& rollout) {
  // Two states are judged, each for every Tempo that the operator may run, and each judgement has a
  // budget of its own.
  constexpr std::size_t shares = 12;
  const kube::Object& now = rollout.request.object;
  const kube::Object& old = rollout.request.old_object;
  if (old.present() && are_equal(old.json()[resource_field], now.json()[resource_field])) return;
  const policy::Policy policy =
      policy::with_steps(rollout.policy, policy::budget_of(rollout.policy).steps / shares);
  auto after = check_resource(rollout, policy, now);
  auto before = old.present() ? check_resource(rollout, policy, old) : check::CheckRun();
  if (!after || !before) note_too_large(rollout);
  if (!after) return;
  take_findings(std::exchange(after->report, {}),
                before ? findings_in(before->report) : std::set<std::string>(), rollout);
  if (before && old.present())
    take_findings(changes_between(rollout, policy, *std::move(before), *std::move(after)), {},
                  rollout);
}

}  // namespace tempo_admission::admission
