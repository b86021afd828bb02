// Finds out whether a flag, the image or a mounted file makes a workload break a limit of the
// policy. Throughout, `old_verdict` and `new_verdict` are the results of checking the stored and
// the new workload with their mounted files.
#include "admission/workload_limits.hpp"

#include <algorithm>
#include <iterator>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "admission/mounted_files.hpp"
#include "admission/pod_template.hpp"
#include "admission/rollout.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/tempo/effective_config.hpp"
#include "tempo_admission/tempo/setting.hpp"

namespace tempo_admission::admission {
namespace {

using Flags = std::vector<tempo::Setting>;

// Returns the workload's flags that override this field of tempo.yaml.
Flags find_overriding_flags(std::string_view field, const MountedVerdict& verdict) {
  Flags flags;
  for (const policy::Setup& setup : verdict.setups) {
    const tempo::EffectiveConfig config(
        {.version = setup.version->version, .containers = setup.containers});
    std::ranges::move(config.flag_settings_for(field), std::back_inserter(flags));
  }
  return flags;
}

// Describes a violation that is caused by setting, changing or removing a flag. At least one of
// `before` and `after` must contain the flag.
Diagnostic describe_flag_violation(const MountedViolation& violation, const Flags& before,
                                   const Flags& after) {
  const policy::BrokenLimit& limit = violation.limit;
  const bool is_removed = after.empty();
  const std::string flag = "the flag -" + std::string((is_removed ? before : after).front().flag);
  Diagnostic problem = diagnostic(
      *find_finding(violation.finding.code), Position(),
      (is_removed ? "removing " : "") + flag + " breaks a limit of the policy: " + limit.demand,
      is_removed ? "keep the flag, or first set " + limit.field + " in tempo.yaml"
                 : "change the flag");
  add_reason(problem, limit.reason);
  problem.from_policy = true;
  return problem;
}

// Returns whether Tempo's default for all tenants exceeds a limit of the policy, and that violation
// is an error rather than a warning.
bool is_error_for_default_above_policy_limit(const MountedViolation& violation) {
  return violation.finding.code == code::configmap_defaults_above_limit.code &&
         !violation.evidence.has(policy::Evidence::advice);
}

// Returns whether both workloads read the same tempo.yaml, and the stored workload can run with
// that file. Then only the image or a variable can have changed one of the file's settings.
bool keeps_same_loadable_tempo_yaml(const MountedVerdict& old_verdict,
                                    const MountedVerdict& new_verdict) {
  const std::string& old_config_map = old_verdict.tempo_config_map_name;
  const std::string& new_config_map = new_verdict.tempo_config_map_name;
  const bool had_fatal_finding = !old_verdict.fatal_findings.empty();
  return !new_config_map.empty() && old_config_map == new_config_map && !had_fatal_finding;
}

Diagnostic describe_new_default_above_policy_limit(const MountedViolation& violation) {
  Diagnostic problem = diagnostic(
      code::configmap_defaults_above_limit, Position(),
      "in the new pods, the default breaks a limit of the policy: " + violation.limit.demand,
      "first set " + violation.limit.field + " in " + violation.finding.format_location());
  add_reason(problem, violation.limit.reason);
  problem.from_policy = true;
  return problem;
}

// Returns whether the result already has a finding with this message that is at least as strict.
bool is_already_reported(const policy::Finding& finding, const policy::ReviewResult& result) {
  return std::ranges::any_of(result.findings, [&](const policy::Finding& earlier) {
    return earlier.what.message == finding.what.message && earlier.mode >= finding.mode &&
           earlier.what.severity >= finding.what.severity;
  });
}

// Reports a violation of a policy limit. It can refuse the update of a workload, but only warns
// about a new workload. The reason is that an upgrade to Tempo 3 creates workloads, and refusing
// them would leave the upgrade half applied.
void report_violation(Rollout& rollout, const MountedViolation& violation, Diagnostic problem) {
  policy::Finding finding{
      .mode = violation.finding.mode, .what = std::move(problem), .evidence = violation.evidence};
  finding.evidence.add(rollout.request.old_object.present() ? policy::Evidence::workload
                                                            : policy::Evidence::advice);
  // Compute the finding's final mode and severity now, because is_already_reported() compares both.
  rollout.collector().weigh(finding);
  // Report each message once. One flag may break a limit for many tenants, and repeated findings
  // would reveal the number of tenants to a sender who may have no right to read the files.
  if (!is_already_reported(finding, rollout.result))
    rollout.add(pod_template_field, std::move(finding));
}

}  // namespace

std::set<MountedFinding> check_workload_against_policy_limits(Rollout& rollout,
                                                              const MountedVerdict& old_verdict,
                                                              const MountedVerdict& new_verdict) {
  // Two violations have the same identity if their limit, tenant and value are equal.
  std::set<std::string_view> old_identities;
  for (const MountedViolation& violation : old_verdict.violations)
    old_identities.insert(violation.identity);
  std::set<MountedFinding> caused_by_files;
  for (const MountedViolation& violation : new_verdict.violations) {
    if (old_identities.contains(violation.identity)) continue;
    const Flags before = find_overriding_flags(violation.limit.field, old_verdict);
    const Flags after = find_overriding_flags(violation.limit.field, new_verdict);
    // A new violation is blamed on a changed flag if there is one, then on a new image or variable,
    // and otherwise on a mounted file.
    if (!std::ranges::equal(before, after, &tempo::Setting::is_same))
      report_violation(rollout, violation, describe_flag_violation(violation, before, after));
    else if (is_error_for_default_above_policy_limit(violation) &&
             keeps_same_loadable_tempo_yaml(old_verdict, new_verdict))
      report_violation(rollout, violation, describe_new_default_above_policy_limit(violation));
    else if (!violation.finding.config_map.empty())
      caused_by_files.insert(violation.finding);
  }
  return caused_by_files;
}

}  // namespace tempo_admission::admission
