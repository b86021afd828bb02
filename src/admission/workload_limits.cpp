// Throughout, `old_verdict` and `new_verdict` are the results of checking the stored and the new
// workload with their mounted files.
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
Flags flags_for(std::string_view field, const MountedVerdict& verdict) {
  Flags flags;
  for (const policy::Setup& setup : verdict.setups) {
    const tempo::EffectiveConfig config(
        {.version = setup.version->version, .containers = setup.containers});
    std::ranges::move(config.flags_for(field), std::back_inserter(flags));
  }
  return flags;
}

// Words a breach that comes from setting, changing or removing a flag. At least one of `before` and
// `after` must hold the flag.
Diagnostic describe_flag_breach(const MountedBreach& breach, const Flags& before,
                                const Flags& after) {
  const policy::BrokenLimit& limit = breach.limit;
  const bool is_removed = after.empty();
  const std::string flag = "the flag -" + std::string((is_removed ? before : after).front().flag);
  Diagnostic problem = diagnostic(
      *find_finding(breach.finding.code), Position(),
      (is_removed ? "removing " : "") + flag + " breaks a limit of the policy: " + limit.demand,
      is_removed ? "keep the flag, or first set " + limit.field + " in tempo.yaml"
                 : "change the flag");
  add_reason(problem, limit.reason);
  problem.from_policy = true;
  return problem;
}

// Returns whether a default for all tenants exceeds a limit, and that is more than a warning.
bool is_refused_default(const MountedBreach& breach) {
  return breach.finding.code == code::configmap_defaults_above_limit.code &&
         !breach.evidence.has(policy::Evidence::advice);
}

// Returns whether both workloads read the same tempo.yaml, and the stored workload can run with
// that file. Then only the image or a variable can have changed one of the file's settings.
bool keeps_working_config(const MountedVerdict& old_verdict, const MountedVerdict& new_verdict) {
  const std::string& old_config_map = old_verdict.tempo_config_map_name;
  const std::string& new_config_map = new_verdict.tempo_config_map_name;
  const bool had_fatal_finding = !old_verdict.stop_tempo.empty();
  return !new_config_map.empty() && old_config_map == new_config_map && !had_fatal_finding;
}

Diagnostic describe_raised_default(const MountedBreach& breach) {
  Diagnostic problem = diagnostic(
      code::configmap_defaults_above_limit, Position(),
      "in the new pods, the default breaks a limit of the policy: " + breach.limit.demand,
      "first set " + breach.limit.field + " in " + breach.finding.place());
  add_reason(problem, breach.limit.reason);
  problem.from_policy = true;
  return problem;
}

// Returns whether the decision already has a finding with this message that is at least as strict.
bool was_reported(const policy::Finding& finding, const policy::Decision& decision) {
  return std::ranges::any_of(decision.findings, [&](const policy::Finding& earlier) {
    return earlier.what.message == finding.what.message && earlier.mode >= finding.mode &&
           earlier.what.severity >= finding.what.severity;
  });
}

// Reports a breach. The breach can refuse the update of a workload, but only warns at a creation.
// An upgrade to Tempo 3 creates workloads, and refusing them would leave the upgrade half applied.
void report_breach(Rollout& rollout, const MountedBreach& breach, Diagnostic problem) {
  policy::Finding finding{
      .mode = breach.finding.mode, .what = std::move(problem), .evidence = breach.evidence};
  finding.evidence.add(rollout.request.old_object.present() ? policy::Evidence::workload
                                                            : policy::Evidence::advice);
  // The evidence is the set of facts that decides between a refusal and a warning. weigh() makes
  // that decision now, because was_reported() compares the resulting mode and severity.
  rollout.collector().weigh(finding);
  // One flag may break a limit for many tenants. Repeating the finding would reveal their number to
  // a sender who may have no right to read the files.
  if (!was_reported(finding, rollout.decision)) rollout.add(pod_field, std::move(finding));
}

}  // namespace

// Reports each new breach that the workload causes. Returns the other new breaches: a mounted file
// causes them, so the caller only warns of them.
std::set<MountedFinding> check_workload_limits(Rollout& rollout, const MountedVerdict& old_verdict,
                                               const MountedVerdict& new_verdict) {
  // Two breaches have the same identity if their limit, tenant and value are equal.
  std::set<std::string_view> old_identities;
  for (const MountedBreach& breach : old_verdict.breaches) old_identities.insert(breach.identity);
  std::set<MountedFinding> caused_by_files;
  for (const MountedBreach& breach : new_verdict.breaches) {
    if (old_identities.contains(breach.identity)) continue;
    const Flags before = flags_for(breach.limit.field, old_verdict);
    const Flags after = flags_for(breach.limit.field, new_verdict);
    // The cause of a new breach is a changed flag, else a new image or variable, else a file.
    if (!std::ranges::equal(before, after, &tempo::Setting::is_same))
      report_breach(rollout, breach, describe_flag_breach(breach, before, after));
    else if (is_refused_default(breach) && keeps_working_config(old_verdict, new_verdict))
      report_breach(rollout, breach, describe_raised_default(breach));
    else if (!breach.finding.config_map.empty())
      caused_by_files.insert(breach.finding);
  }
  return caused_by_files;
}

}  // namespace tempo_admission::admission
