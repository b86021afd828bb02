// A rollout is the review of an object that runs Tempo: a workload, or a resource of
// tempo-operator. It runs the same checks as the command `check`, and words their findings for the
// writer.
#pragma once

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "admission/manifest.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/finding_collector.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"

namespace tempo_admission::admission {

// Gathers the decision about one such object. Each finding comes with evidence, the facts that it
// rests on, by which a collector decides whether it refuses the write or only warns. The struct
// borrows the policy and the question.
struct Rollout {
  const policy::Policy& policy;
  const policy::Question& question;
  policy::RuleHit rule;
  const kube::AdmissionRequest& request = question.request;
  policy::Decision decision = {};

  [[nodiscard]] check::CheckOptions options() const;
  [[nodiscard]] ManifestForm form(std::size_t max_values, std::size_t max_bytes) const;
  [[nodiscard]] bool is_refused() const {
    return std::ranges::any_of(decision.findings, policy::denies);
  }
  [[nodiscard]] policy::FindingCollector collector() const {
    return policy::FindingCollector(policy.model(), question.now, request.namespace_name,
                                    question.write())
        .for_rollout(rule.mode);
  }
  // Returns whether a finding with this evidence is too weak to refuse the write.
  [[nodiscard]] bool only_warns(policy::EvidenceSet evidence) const {
    return collector().enforcement_of(evidence) == policy::Enforcement::warn;
  }
  // Returns the finding, attributed to `rule` and to this field of the object.
  [[nodiscard]] policy::Finding as_own(std::string_view field, policy::Finding finding) const;
  // Attributes the finding to `rule` and to this field, and adds it to the decision.
  void add(std::string_view field, policy::Finding finding, const policy::Handling& handling = {});
  // Adds the problem as a finding that starts in the mode `enforce`.
  void add(std::string_view field, Diagnostic problem, policy::EvidenceSet evidence = {});
  // Says that the update changes something that is too large to compare, and so may lose traces.
  void add_uncompared(std::string_view field);
  // Says that the object is not judged, because it is larger than any real one. If the update
  // may lose traces, it also needs a confirmation where the policy asks for one.
  void add_too_large(std::string_view field, bool may_lose_traces);
};

void judge_workload(Rollout& rollout);
// Returns the names of the ConfigMaps that judge_workload() would use.
[[nodiscard]] std::vector<std::string> config_maps_of_workload(const Rollout& rollout);

void judge_operator_resource(Rollout& rollout);

}  // namespace tempo_admission::admission
