// Reports the traces that a write of a workload would lose, for example by a flag that shortens the
// retention. The findings go into `rollout`, the admission review in progress.
//
// `old_verdict` and `new_verdict` are the results of checking the old and the new workload. Both
// checks used the ConfigMaps that are stored now. A verdict has one setup for each Tempo in the
// pod: its version, flags and files.
#include "admission/workload_losses.hpp"

#include <algorithm>
#include <cstddef>
#include <string>
#include <utility>
#include <vector>
#include "admission/mounted_files.hpp"
#include "admission/pod_template.hpp"
#include "admission/rollout.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/base/tempo_flags.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/policy/chosen_version.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/loss.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/policy/workload_change.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::admission {
namespace {

// Returns the pod's ConfigMap names, flags and variables as one string. Its digest identifies the
// change when a user confirms that a loss of traces is intended. The flag -target is left out, so
// that one confirmation covers all components of a Helm release.
std::string serialize_pod_settings(const Workload& workload) {
  std::string text = joined(workload.config_map_names());
  for (const discovery::Container& container : workload.containers()) {
    for (const std::string& argument : container_spec(container).process.arguments)
      if (go_flag_name(argument) != "target") text += '\n' + argument;
    for (const auto& variable : container.variables)
      text += '\n' + variable.name + '=' + variable.fingerprint;
  }
  return text;
}

// Warns of an upgrade that stops halfway: the tempo.yaml for Tempo 3 is stored, but the workload is
// refused. The compactor of Tempo 2 then keeps running. It looks for the retention in another field
// than Tempo 3 does, and so may delete traces early.
void warn_if_v2_compactor_ignores_retention(Rollout& rollout, const MountedVerdict& old_verdict,
                                            const MountedVerdict& new_verdict,
                                            policy::SharedWork work) {
  const bool ran_tempo_before = old_verdict.runs_tempo();
  // Build a `Setup` for the compactor, which may be a different workload from this one. It runs the
  // old version of Tempo with the file that is stored now, just as `old_verdict` assumes.
  policy::Setup compactor_setup = (ran_tempo_before ? old_verdict : new_verdict).setups.front();
  if (!ran_tempo_before) {
    // A created workload has no old version. If it runs Tempo 3, assume an upgrade from 2.10.
    if (compactor_setup.version->version < tempo::Version::v3_0) return;
    compactor_setup.version =
        policy::ChosenVersion{.version = tempo::Version::v2_10, .doubt = {}, .other_versions = {}};
  }
  compactor_setup.containers = {{.name = "compactor", .arguments = {"-target=compactor"}}};
  auto warning = check_for_ignored_retention_setting(rollout.policy, compactor_setup,
                                                     code::change_not_known, work);
  if (!warning) return;
  const auto is_same_warning = [](const policy::Finding& finding) {
    return finding.what.detail == Detail::unread_retention;
  };
  if (std::ranges::any_of(rollout.result.findings, is_same_warning)) return;
  // There may be no compactor, so the hint becomes "if one runs, roll back or finish the upgrade".
  warning->hint.insert(0, "if one runs, ");
  rollout.add(pod_template_field, *std::move(warning), {policy::Evidence::advice});
}

policy::UnreadFile explain_unread_config(const MountedVerdict& verdict) {
  if (verdict.has_read_tempo_yaml()) return policy::UnreadFile::none;
  if (verdict.has_tempo_yaml_in_secret()) return policy::UnreadFile::in_secret;
  const bool has_failed_read =
      verdict.unread_config_maps.size() >
      verdict.absent_config_maps.size() + verdict.oversized_config_maps.size();
  return has_failed_read ? policy::UnreadFile::read_failed : policy::UnreadFile::none;
}

}  // namespace

void report_workload_trace_losses(Rollout& rollout, const MountedVerdict& old_verdict,
                                  const MountedVerdict& new_verdict, const Workload& workload,
                                  policy::SharedWork work) {
  const std::vector<policy::Setup>& before = old_verdict.setups;
  const std::vector<policy::Setup>& after = new_verdict.setups;
  // Compare each new Tempo container with the old one at the same index, or else with the last old
  // one. Stop once the write is refused, because a refused workload never starts.
  for (std::size_t i = 0; i < after.size() && !rollout.is_refused(); ++i) {
    const policy::WorkloadChange change{
        .before = before.empty() ? nullptr : &before[std::min(i, before.size() - 1)],
        .after = after[i],
        .pod_settings = serialize_pod_settings(workload),
        .old_config = explain_unread_config(old_verdict),
        .new_config = explain_unread_config(new_verdict)};
    for (policy::Loss& loss : find_workload_losses(rollout.policy, rollout.question, change, work))
      rollout.add(pod_template_field, std::move(loss.finding), loss.handling);
  }
  if (rollout.is_refused() && !after.empty())
    warn_if_v2_compactor_ignores_retention(rollout, old_verdict, new_verdict, work);
}

}  // namespace tempo_admission::admission
