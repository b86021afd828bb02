// Gathers the findings of a rollout, which is the review of a workload or of a resource of
// tempo-operator. A loss is a finding that the write may lose stored traces.
#include "admission/rollout.hpp"

#include <chrono>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>

#include "admission/manifest.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/finding_collector.hpp"
#include "tempo_admission/policy/loss.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/rollouts.hpp"
#include "tempo_admission/policy/workload_change.hpp"

namespace tempo_admission::admission {

// If the request comes without a time, the latest possible time is used. Every suppression with an
// end date then counts as expired.
check::CheckOptions Rollout::options() const {
  return {.phase = question.phase,
          .now = question.now.value_or(std::chrono::sys_seconds::max()),
          .namespace_name = std::string(request.namespace_name),
          .tempo = {.asker = policy::Asker::rollout},
          .release = std::string(policy::release_of(request))};
}

ManifestForm Rollout::form(std::size_t max_values, std::size_t max_bytes) const {
  const policy::RolloutKind& kind = *policy::rollout_kind_of(request);
  return {.api_version = std::string(kind.group) + '/' + std::string(kind.version),
          .kind = kind.kind,
          .name = request.name.empty() ? request.object.generate_name() : request.name,
          .namespace_name = request.namespace_name,
          .max_values = max_values,
          .max_bytes = max_bytes};
}

policy::Finding Rollout::as_own(std::string_view field, policy::Finding finding) const {
  finding.rule = policy.rules()[rule.rule].name;
  finding.key = field;
  // The position refers to a generated manifest, which the writer has never seen.
  finding.what.position = Position();
  return finding;
}

void Rollout::add(std::string_view field, policy::Finding finding,
                  const policy::Handling& handling) {
  collector().add(as_own(field, std::move(finding)), decision, handling);
}

void Rollout::add(std::string_view field, Diagnostic problem, policy::EvidenceSet evidence) {
  add(field, policy::Finding{
                 .mode = policy::Mode::enforce, .what = std::move(problem), .evidence = evidence});
}

void Rollout::add_uncompared(std::string_view field) {
  for (policy::Loss& loss : losses_if_too_large(policy, question))
    add(field, std::move(loss.finding), loss.handling);
}

void Rollout::add_too_large(std::string_view field, bool may_lose_traces) {
  if (may_lose_traces) {
    // The possible loss is reported only where the policy makes it an error. A warning would merely
    // repeat the "too large" finding below.
    for (policy::Loss& loss : losses_if_too_large(policy, question))
      if (collector().is_error(code::change_not_known) ||
          collector().severity_of(loss.finding.what, loss.finding.evidence) == Severity::error)
        add(field, std::move(loss.finding), loss.handling);
  }
  Diagnostic problem =
      diagnostic(code::yaml_too_large, Position(), "is too large for the webhook to check",
                 "give its manifest to tempo-admission check");
  add(field, std::move(problem), {policy::Evidence::advice});
}

}  // namespace tempo_admission::admission
