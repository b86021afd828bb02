// Reviews a TempoStack or TempoMonolithic of tempo-operator. The resource gets the findings of the
// command `check`. An update is also compared with the stored resource, to find lost traces.
// Throughout, `rollout` is the review, and an Effort is a budget of work, counted in steps.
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

// Checks one resource, or returns nullopt if it is too large. Beside the findings, the result has
// `parts`, which describe the Tempo that the resource declares, for a later comparison.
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

// The operator takes retentions, storage and tenants from these parts of `spec`.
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
  bool has_loss = false;
  for (check::CheckResult& result : report.results)
    for_each_finding(result, [&](const check::ReportedFinding& reported) {
      has_loss |= reported.finding.what.code == code::change_loses_traces.code;
    });
  return has_loss;
}

// Compares the stored resource with the new one, and returns the findings about the change.
check::CheckReport changes_between(Rollout& rollout, const policy::Policy& policy,
                                   check::CheckRun before, check::CheckRun after) {
  // A third of the budget is enough for as many tenants as fit into a resource.
  Effort effort(policy::budget_of(rollout.policy).steps / 3);
  check::CheckOptions options = rollout.options();
  options.effort_for_losses = &effort;
  const check::State old_state{join_parts(policy, options.tempo, std::move(before.parts))};
  const check::State new_state{join_parts(policy, options.tempo, std::move(after.parts))};
  // A newly broken file may conceal a loss. An enforced rule refuses such a file, so its errors
  // count as `reported`. In other modes the write passes, and `hidden` makes the comparison add a
  // finding that the effect on traces is unknown.
  const check::Errors errors =
      rollout.rule.mode == policy::Mode::enforce ? check::Errors::reported : check::Errors::hidden;
  auto report = compare(policy, options, old_state, new_state,
                        pair_installations(old_state, new_state), errors)
                    .report;
  if (!effort.is_spent() || has_certain_loss(report)) return report;
  // The budget ran out before a loss was proven, so the partial report is dropped. The user is told
  // of that if the update touches a field that can lose traces.
  if (changes_what_keeps_traces(rollout.request)) rollout.add_uncompared(resource_field);
  return {};
}

std::set<std::string> finding_identities_in(const check::CheckReport& report) {
  std::set<std::string> identities;
  for (const check::CheckResult& result : report.results)
    for (const check::ReportedFinding& reported : result.findings)
      identities.insert(policy::identity_across_states(reported.finding.what));
  return identities;
}

// Moves the report's findings into the decision, under the policy's `operatorMode`.
// `old_identities` identifies the findings that the stored resource has too. If its rule tolerates
// old errors (it has a "ratchet"), such a finding is marked as old, and weigh() lowers it to a
// warning.
void take_findings(check::CheckReport report, const std::set<std::string>& old_identities,
                   Rollout& rollout) {
  const policy::FindingCollector collector = rollout.collector();
  const auto adapt_to_review = [&](policy::Finding finding) {
    finding.mode = collector.mode_in_rollout(finding);
    if (old_identities.contains(policy::identity_across_states(finding.what)) &&
        has_ratchet_for(rollout.policy, finding)) {
      finding.evidence.add({policy::Evidence::old, policy::Evidence::protects_no_pod});
      collector.weigh(finding);
    }
    return rollout.as_own(resource_field, std::move(finding));
  };
  policy::Decision& decision = rollout.decision;
  for (check::CheckResult& result : report.results) {
    for (check::ReportedFinding& reported : result.findings)
      decision.findings.push_back(adapt_to_review(std::move(reported.finding)));
    for (check::SuppressedReport& suppressed : result.suppressed)
      decision.suppressed.push_back(
          {.finding = adapt_to_review(std::move(suppressed.reported.finding)),
           .reason = suppressed.reason});
    decision.suppressed_count += result.suppressed_count;
  }
}

void note_too_large(Rollout& rollout) {
  const bool may_lose_traces =
      rollout.request.old_object.present() && changes_what_keeps_traces(rollout.request);
  rollout.add_too_large(resource_field, may_lose_traces);
}

}  // namespace

// An update that keeps `spec` passes, because the operator writes finalizers and annotations, and
// must never be held up.
void judge_operator_resource(Rollout& rollout) {
  // The old and the new resource are each checked for every Tempo version that the operator may
  // run. Each of these checks starts with a fresh budget, so it gets only a share of the whole.
  constexpr std::size_t budget_shares = 12;
  const kube::Object& new_resource = rollout.request.object;
  const kube::Object& old_resource = rollout.request.old_object;
  if (old_resource.present() &&
      are_equal(old_resource.json()[resource_field], new_resource.json()[resource_field]))
    return;
  const policy::Policy policy =
      policy::with_steps(rollout.policy, policy::budget_of(rollout.policy).steps / budget_shares);
  auto after = check_resource(rollout, policy, new_resource);
  auto before =
      old_resource.present() ? check_resource(rollout, policy, old_resource) : check::CheckRun();
  if (!after || !before) note_too_large(rollout);
  if (!after) return;
  take_findings(std::exchange(after->report, check::CheckReport()),
                before ? finding_identities_in(before->report) : std::set<std::string>(), rollout);
  if (before && old_resource.present())
    take_findings(changes_between(rollout, policy, *std::move(before), *std::move(after)),
                  /*old_identities=*/{}, rollout);
}

}  // namespace tempo_admission::admission
