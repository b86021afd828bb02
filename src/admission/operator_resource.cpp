// Reviews a TempoStack or TempoMonolithic, from which tempo-operator generates Tempo's files. The
// resource is turned into a manifest and gets the findings of the offline command `check`, such as
// a typo in `extraConfig`. An update is also compared with the stored resource, to find changes
// that lose traces, such as a shorter retention.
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

// Returns the resource as the text of a manifest, or nullopt if it is too large to parse safely.
std::optional<std::string> build_resource_manifest(const Rollout& rollout,
                                                   const kube::Object& object) {
  constexpr std::size_t max_json_values = 10'000;
  constexpr std::size_t max_resource_bytes = 256U << 10;
  constexpr std::uint64_t max_parsing_steps = 1'000'000;
  Effort effort(max_parsing_steps);
  const ManifestOptions name_and_limits =
      rollout.manifest_options(max_json_values, max_resource_bytes);
  return build_manifest(object.json(), name_and_limits,
                        {resource_field, "status.tempoVersion", "status.operatorVersion"}, effort);
}

// Returns a copy of the policy with a twelfth of its work budget. `check` starts a fresh budget for
// each resource, and for each Tempo version that the operator may run. The smaller budget keeps the
// whole admission review within about twice the usual cost.
policy::Policy make_policy_with_reduced_budget(const Rollout& rollout) {
  constexpr std::size_t budget_shares = 12;
  return policy::with_step_budget(rollout.policy,
                                  policy::budget_of(rollout.policy).steps / budget_shares);
}

// Checks one resource, or returns nullopt if it is too large. The result has the findings in
// `report`. Its `parts` hold the files and flags that the operator would give Tempo.
std::optional<check::CheckRun> check_resource(const Rollout& rollout,
                                              const policy::Policy& check_policy,
                                              const kube::Object& object) {
  auto manifest = build_resource_manifest(rollout, object);
  if (!manifest) return std::nullopt;
  check::CheckOptions options = rollout.check_options();
  options.include_installation_parts = true;
  check::CheckRun check_run =
      check_all(check_policy, options, check::to_named_texts({{"resource", *std::move(manifest)}}));
  for (check::ResolvedInstallation& part : check_run.parts)
    part.installation.resource_kind = rollout.request.kind.kind;
  return check_run;
}

// The operator takes retentions, storage and tenants from these fields of `spec`.
constexpr std::array fields_that_affect_traces = {
    "env",       "envFrom",          "extraConfig",
    "images",    "limits.perTenant", "multitenancy",
    "retention", "storage",          "template.gateway.enabled",
    "tenants"};

bool update_affects_traces(const kube::AdmissionRequest& request) {
  const auto spec_field = [](const kube::Object& object, std::string_view path) {
    kube::JsonValue value = object.json()[resource_field];
    for (const std::string_view name : names_in_path(path)) value = value[name];
    return value;
  };
  return std::ranges::any_of(fields_that_affect_traces, [&](std::string_view path) {
    return !are_equal(spec_field(request.old_object, path), spec_field(request.object, path));
  });
}

bool reports_certain_trace_loss(check::CheckReport& report) {
  bool has_loss = false;
  for (check::CheckResult& result : report.results)
    for_each_finding(result, [&](const check::ReportedFinding& reported) {
      has_loss |= reported.finding.what.code == code::change_loses_traces.code;
    });
  return has_loss;
}

// Lets the update pass if it only improves a tenant that has an error, for example by throttling
// that tenant. Such errors become warnings. They were reported as errors because the new resource
// was first checked alone, without the stored one.
void lower_errors_of_improved_tenants_to_warnings(const check::PlacesByError& improvements,
                                                  Rollout& rollout) {
  for (policy::Finding& finding : rollout.result.findings) {
    if (!denies_if_enforced(finding) ||
        !improvements.contains({finding.what.code, finding.what.tenant_name}))
      continue;
    finding.evidence.add(policy::Evidence::improved);
    start_hint_with(finding.what, policy::note_on_improvement);
    rollout.collector().weigh(finding);
  }
}

// Compares the stored resource with the new one, and returns the findings about the change.
check::CheckReport compare_resources(Rollout& rollout, const policy::Policy& check_policy,
                                     check::CheckRun before, check::CheckRun after) {
  // The comparison gets its own work budget. A third of the usual budget is enough even for a
  // resource of the maximum size.
  Effort effort(policy::budget_of(rollout.policy).steps / 3);
  check::CheckOptions options = rollout.check_options();
  options.effort_for_losses = &effort;
  // compare() is designed for whole repositories, where many installations of Tempo are spread over
  // many files. It needs the pieces of each installation joined, and each old installation paired
  // with its new one.
  const check::State old_state{
      merge_partial_installations(check_policy, options.tempo, std::move(before.parts))};
  const check::State new_state{
      merge_partial_installations(check_policy, options.tempo, std::move(after.parts))};
  // An error in the new resource may conceal a loss. In the mode `enforce`, the error itself
  // refuses the write. In milder modes the write passes, so the comparison must add a finding that
  // the effect on traces is unknown.
  const bool is_enforced = rollout.rule.mode == policy::Mode::enforce;
  auto comparison =
      compare(check_policy, options, old_state, new_state, pair_installations(old_state, new_state),
              is_enforced ? check::Errors::reported : check::Errors::hidden);
  lower_errors_of_improved_tenants_to_warnings(comparison.improvements, rollout);
  check::CheckReport report = std::move(comparison.report);
  if (!effort.is_spent() || reports_certain_trace_loss(report)) return report;
  // The budget ran out before a loss was proven, so the partial report is dropped. A possible loss
  // is reported instead if the update changes a field that affects traces.
  if (update_affects_traces(rollout.request)) rollout.report_possible_trace_loss(resource_field);
  return {};
}

// Returns a key for each finding. The same problem has the same key before and after an update.
std::set<std::string> collect_finding_identities(const check::CheckReport& report) {
  std::set<std::string> identities;
  for (const check::CheckResult& result : report.results)
    for (const check::ReportedFinding& reported : result.findings)
      identities.insert(policy::identity_across_states(reported.finding.what));
  return identities;
}

// Lowers the finding to a warning, because the stored resource has the same error. Refusing the
// update would not protect any pod from an error that is already there.
void lower_preexisting_error_to_warning(const policy::FindingCollector& collector,
                                        policy::Finding& finding) {
  finding.evidence.add({policy::Evidence::old, policy::Evidence::protects_no_pod});
  collector.weigh(finding);
}

// Moves the report's findings into the review's result. `old_identities` identifies the findings
// that the stored resource already has, which may then become warnings.
void move_findings_into_decision(check::CheckReport report,
                                 const std::set<std::string>& old_identities, Rollout& rollout) {
  const policy::FindingCollector collector = rollout.collector();
  const auto adapt_to_review = [&](policy::Finding finding) {
    // The policy has a separate mode, such as `warn`, for the operator's resources.
    finding.mode = collector.mode_in_workload_review(finding);
    const bool is_old = old_identities.contains(policy::identity_across_states(finding.what));
    // A rule with the option `ratchet` refuses only new errors.
    if (is_old && rule_tolerates_preexisting_errors(rollout.policy, finding))
      lower_preexisting_error_to_warning(collector, finding);
    return rollout.label_finding_with_field_and_rule(resource_field, std::move(finding));
  };
  policy::ReviewResult& merged = rollout.result;
  for (check::CheckResult& result : report.results) {
    for (check::ReportedFinding& reported : result.findings)
      merged.findings.push_back(adapt_to_review(std::move(reported.finding)));
    for (check::SuppressedReport& suppressed : result.suppressed)
      merged.suppressed.push_back(
          {.finding = adapt_to_review(std::move(suppressed.reported.finding)),
           .reason = suppressed.reason});
    merged.suppressed_count += result.suppressed_count;
  }
}

void judge_resource_creation(Rollout& rollout, const policy::Policy& check_policy) {
  auto created = check_resource(rollout, check_policy, rollout.request.object);
  if (!created) return rollout.report_object_too_large(resource_field, /*may_lose_traces=*/false);
  move_findings_into_decision(std::move(created->report), /*old_identities=*/{}, rollout);
}

void judge_resource_update(Rollout& rollout, const policy::Policy& check_policy) {
  auto after = check_resource(rollout, check_policy, rollout.request.object);
  auto before = check_resource(rollout, check_policy, rollout.request.old_object);
  if (!after || !before) {
    rollout.report_object_too_large(resource_field, update_affects_traces(rollout.request));
    // If only the stored resource is too large, the new resource still gets its own findings.
    if (after)
      move_findings_into_decision(std::move(after->report), /*old_identities=*/{}, rollout);
    return;
  }
  move_findings_into_decision(std::exchange(after->report, check::CheckReport()),
                              collect_finding_identities(before->report), rollout);
  move_findings_into_decision(
      compare_resources(rollout, check_policy, *std::move(before), *std::move(after)),
      /*old_identities=*/{}, rollout);
}

}  // namespace

// An update that leaves `spec` unchanged always passes, so that the operator can write its
// finalizers and annotations.
void judge_operator_resource(Rollout& rollout) {
  const kube::Object& new_resource = rollout.request.object;
  const kube::Object& old_resource = rollout.request.old_object;
  if (old_resource.present() &&
      are_equal(old_resource.json()[resource_field], new_resource.json()[resource_field]))
    return;
  const policy::Policy check_policy = make_policy_with_reduced_budget(rollout);
  if (old_resource.present())
    judge_resource_update(rollout, check_policy);
  else
    judge_resource_creation(rollout, check_policy);
}

}  // namespace tempo_admission::admission
