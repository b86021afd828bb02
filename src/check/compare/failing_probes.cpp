#include "tempo_admission/check/failing_probes.hpp"

#include <algorithm>
#include <vector>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/check/comparison.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/resolved_installation.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/finding_collector.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/rollouts.hpp"

namespace tempo_admission::check {
namespace {

bool policy_downgrades_closed_port(const policy::Policy& policy, const CheckOptions& options) {
  policy::Finding finding{.what = diagnostic(code::config_closed_port, {}, "")};
  finding.what.severity = Severity::error;
  policy::FindingCollector(policy.model(), options.now).weigh(finding);
  return finding.what.severity != Severity::error;
}

// Returns true if Tempo's ports and probes are certain. Unread Helm values or patches could change
// them, whereas a missing file cannot.
bool are_ports_and_probes_known(const ResolvedInstallation& tempo) {
  return std::ranges::all_of(tempo.setup.gaps,
                             [](const Gap& gap) { return gap.kind == GapKind::file; });
}

}  // namespace

GuardedProbes guarded_probes(const policy::Policy& policy, const CheckOptions& options,
                             const std::vector<InstallationPair>& pairs) {
  const auto version_of = [&](const ResolvedInstallation& tempo) {
    return setup_with_chosen_tempo_version(policy, options.tempo, tempo).version.value().version;
  };
  GuardedProbes guarded;
  if (policy_downgrades_closed_port(policy, options)) return guarded;
  for (const auto& [before, after] : pairs) {
    if (before == nullptr || after == nullptr || before->setup == after->setup ||
        !are_ports_and_probes_known(*after) || version_of(*after) < version_of(*before))
      continue;
    if (const policy::Mode mode = workload_mode(policy, after->namespace_name());
        mode != policy::Mode::off)
      guarded.emplace(after->installation.place.text(), mode);
  }
  return guarded;
}

}  // namespace tempo_admission::check
