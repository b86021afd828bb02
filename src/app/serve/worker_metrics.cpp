#include "app/serve/worker_metrics.hpp"

#include <algorithm>

#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/rollouts.hpp"

namespace tempo_admission::app {
namespace {

// Returns an index of kind_names.
std::size_t kind_number(const kube::AdmissionRequest& request) {
  if (request.is_core("Service")) return 0;
  if (request.is_core("ConfigMap")) return 1;
  const policy::RolloutKind* const kind = policy::rollout_kind_of(request);
  if (kind == nullptr) return 2;
  return kind->group == policy::workload_group ? 3 : 4;
}

// Returns an index of answer_names.
std::size_t answer_number(std::optional<bool> answer) {
  return answer ? static_cast<std::size_t>(*answer) : 2;
}

// Counts an update once, in the last phase that it reaches.
void count_losses(LabelledCounters<loss_labels>& losses, kube::Phase phase,
                  const policy::Decision& decision) {
  if (decision.allowed && (phase == kube::Phase::mutate || decision.is_of_copy)) return;
  for (std::size_t index = 0; index < loss_codes.size(); ++index) {
    const auto has_code = [&](const auto& found) {
      return found.what.code == loss_codes[index] && !found.evidence.has(policy::Evidence::undo);
    };
    if (std::ranges::any_of(decision.findings, has_code)) losses.add(index, decision.allowed);
  }
}

}  // namespace

void Histogram::observe(std::chrono::nanoseconds duration) {
  const auto nanoseconds = static_cast<std::uint64_t>(std::max<std::int64_t>(duration.count(), 0));
  std::size_t bucket = 0;
  while (bucket < bounds.size() && nanoseconds > std::uint64_t{bounds[bucket]} * 1'000) ++bucket;
  buckets_[bucket].add(1);
  sum_nanoseconds_.add(nanoseconds);
}

void WorkerMetrics::count(kube::Phase phase, const admission::Admission& admission,
                          const StageTimes& times) {
  if (admission.http_status == 400) malformed.add(1);
  if (admission.http_status != 200) return;  // the server counts late answers
  const kube::AdmissionRequest& request = admission.request;
  const policy::Decision& decision = admission.decision;
  requests.add(phase, kind_number(request), request.operation, outcome_of(decision),
               request.dry_run);
  for (const policy::FileVerdict& file : decision.files)
    tempo_verdicts.add(phase, file.kind, answer_number(file.accepts), answer_number(file.runs));
  if (!request.dry_run) count_losses(losses, phase, decision);
  suppressed[static_cast<std::size_t>(phase)].add(decision.suppressed_count);
  Histogram* stage = stages[static_cast<std::size_t>(phase)].data();
  for (const auto time : {times.decode, times.decide, times.encode, times.total()})
    stage++->observe(time);
}

void count_rules(RuleTable& table, kube::Phase phase, const policy::Decision& decision) {
  for (const policy::RuleHit& hit : decision.rules) {
    if (hit.rule >= table.size()) continue;
    const auto outcome = static_cast<std::size_t>(outcome_of(hit, phase));
    table[hit.rule][static_cast<std::size_t>(hit.mode)][static_cast<std::size_t>(phase)][outcome]
        .add(1);
  }
}

}  // namespace tempo_admission::app
