// Gathers the findings of a rollout, which is the review of an object that runs Tempo, such as a
// Deployment or a TempoStack. The review generates a manifest from the object, and gives it to the
// code behind the offline command `check`. A collector then decides by the policy whether each
// finding refuses the write or only warns.
#include "admission/rollout.hpp"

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
namespace {

// Returns whether the policy treats a possible loss of traces as an error. It does so for a
// change that cannot be verified, and for any possible loss if it makes change/not-known an error.
bool treats_possible_loss_as_error(const policy::FindingCollector& collector,
                                   const policy::Finding& loss) {
  return collector.is_error(code::change_not_known) ||
         collector.severity_of(loss.what, loss.evidence) == Severity::error;
}

}  // namespace

check::CheckOptions Rollout::check_options() const {
  return {.phase = question.phase,
          .now = question.now,
          .namespace_name = std::string(request.namespace_name),
          .tempo = {.asker = policy::Asker::rollout},
          .release = std::string(policy::release_name_of(request))};
}

ManifestOptions Rollout::manifest_options(std::size_t max_values, std::size_t max_bytes) const {
  const policy::RolloutKind& kind = *policy::rollout_kind_of(request);
  return {.api_version = std::string(kind.group) + '/' + std::string(kind.version),
          .kind = kind.kind,
          .name = request.name.empty() ? request.object.generate_name() : request.name,
          .namespace_name = request.namespace_name,
          .max_values = max_values,
          .max_bytes = max_bytes};
}

policy::Finding Rollout::label_finding_with_field_and_rule(std::string_view field,
                                                           policy::Finding finding) const {
  finding.rule = policy.rules()[rule.rule].name;
  finding.key = field;
  // The position refers to the generated manifest, which the user has never seen.
  finding.what.position = Position();
  return finding;
}

void Rollout::add(std::string_view field, policy::Finding finding,
                  const policy::Handling& handling) {
  collector().add(label_finding_with_field_and_rule(field, std::move(finding)), result, handling);
}

// The finding starts in the strictest mode, which the collector lowers to the mode of the rule.
void Rollout::add(std::string_view field, Diagnostic problem, policy::EvidenceSet evidence) {
  add(field, policy::Finding{
                 .mode = policy::Mode::enforce, .what = std::move(problem), .evidence = evidence});
}

// Adds nothing if the policy has turned off the check for lost traces.
void Rollout::report_possible_trace_loss(std::string_view field) {
  for (policy::Loss& loss : make_too_large_to_compare_findings(policy, question))
    add(field, std::move(loss.finding), loss.handling);
}

// The possible loss of traces is reported only if it is an error. As a warning, it would add
// nothing to the warning about the size.
void Rollout::report_object_too_large(std::string_view field, bool may_lose_traces) {
  if (may_lose_traces) {
    for (policy::Loss& loss : make_too_large_to_compare_findings(policy, question))
      if (treats_possible_loss_as_error(collector(), loss.finding))
        add(field, std::move(loss.finding), loss.handling);
  }
  Diagnostic problem =
      diagnostic(code::yaml_too_large, Position(), "is too large for the webhook to check",
                 "give its manifest to tempo-admission check");
  add(field, std::move(problem), {policy::Evidence::advice});
}

}  // namespace tempo_admission::admission
