#include "check/compare/harmful_edits.hpp"

#include <algorithm>
#include <utility>
#include <vector>
#include "tempo_admission/check/comparison.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/resolved_installation.hpp"
#include "tempo_admission/policy/loss.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::check {

bool edits_may_lose_traces(const policy::Policy& policy, const CheckOptions& options,
                           std::vector<ResolvedInstallation> before,
                           std::vector<ResolvedInstallation> after) {
  const State old_state{merge_partial_installations(policy, options.tempo, std::move(before))};
  const State new_state{merge_partial_installations(policy, options.tempo, std::move(after))};
  return std::ranges::any_of(
      pair_installations(old_state, new_state), [&](const InstallationPair& pair) {
        if (pair.before == nullptr || pair.after == nullptr) return false;
        return may_lose_traces(
            policy, {.before = setup_with_chosen_tempo_version(policy, options.tempo, *pair.before),
                     .after = setup_with_chosen_tempo_version(policy, options.tempo, *pair.after)});
      });
}

}  // namespace tempo_admission::check
