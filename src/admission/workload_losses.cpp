#include "admission/workload_losses.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>
#include "admission/mounted_files.hpp"
#include "admission/rollout.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/policy/assumptions.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/loss.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/rollouts.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/policy/workload_change.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::admission {
namespace {

// Each workload's files were read for half of a budget, and they are read once more here.
constexpr std::uint64_t share_of_comparison = 8;

// The target is left out, so that one confirmation serves the components of a release.
std::string settings_of_pod(const Workload& workload) {
  std::string text = joined(workload.config_maps());
  for (const discovery::Container& container : workload.containers) {
    for (const std::string& argument : container.reader.process.arguments)
      if (go_flag_name(argument) != "target") text += '\n' + argument;
    for (const auto& variable : container.variables)
      text += '\n' + variable.name + '=' + variable.fingerprint;
  }
  return text;
}

bool is_refused(const Rollout& rollout) {
  return std::ranges::any_of(rollout.decision.findings, policy::denies);
}

void add_loss(policy::Loss loss, Rollout& rollout) {
  policy::Finding finding = rollout.finding(pod_field, std::move(loss.finding.what));
  finding.mode = under_ceiling(loss.finding.mode, finding.mode);
  finding.confirmation = std::move(loss.finding.confirmation);
  rollout.add(std::move(finding), loss.handling);
}

// The compactor is another workload of the same release, which Helm leaves after a refusal.
void warn_of_old_compactor(Rollout& rollout, policy::Setup files, Effort& effort) {
  files.containers = {{.name = "compactor", .arguments = {"-target=compactor"}}};
  auto what = check_unread_retention(rollout.policy, files, code::change_not_known, &effort);
  if (!what) return;
  what->hint.insert(0, "if one runs, ");
  rollout.add(pod_field, *std::move(what), {.only_warns = true});
}

}  // namespace

std::vector<policy::Setup> setups_without_files(const Rollout& rollout, const Workload& workload) {
  std::vector<policy::Setup> setups;
  for (const discovery::Container& container : workload.containers) {
    if (!container.is_evident) continue;
    policy::Setup& setup = setups.emplace_back(
        policy::Setup{.image_tag = container.reader.tag, .containers = {container.reader.process}});
    setup.version = policy::config_versions(rollout.policy, setup, policy::no_terms).front();
  }
  return setups;
}

void check_losses(Rollout& rollout, std::vector<policy::Setup> before,
                  std::vector<policy::Setup> after, const Workload& workload) {
  Effort effort(policy::budget_of(rollout.policy).steps / share_of_comparison);
  // What a workload would lose on files that it does not start with says nothing.
  for (std::size_t i = 0; i < after.size() && !is_refused(rollout); ++i) {
    const policy::WorkloadChange change{
        .before = before.empty() ? nullptr : &before[std::min(i, before.size() - 1)],
        .after = after[i],
        .pod = settings_of_pod(workload)};
    for (policy::Loss& loss : losses_of_workload(rollout.policy, rollout.question, change, effort))
      add_loss(std::move(loss), rollout);
  }
  if (!is_refused(rollout) || after.empty()) return;
  if (!before.empty()) return warn_of_old_compactor(rollout, std::move(before.front()), effort);
  // An upgrade to Tempo 3 creates workloads, and nothing here says which version ran before.
  if (after.front().version->version < tempo::Version::v3_0) return;
  after.front().version =
      policy::ChosenVersion{.version = tempo::Version::v2_10, .doubt = {}, .others = {}};
  warn_of_old_compactor(rollout, std::move(after.front()), effort);
}

}  // namespace tempo_admission::admission
