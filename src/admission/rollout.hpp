// A new image or flag can keep Tempo from starting, or lose its stored traces. So the webhook also
// reviews the objects that run Tempo: workloads such as a Deployment, and resources of
// tempo-operator such as a TempoStack. Such a review is called a rollout. It turns the object into
// a manifest, and gives that manifest to the code behind the offline command `check`.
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

struct MountedVerdict;
struct Workload;

// Collects the findings about one workload or operator resource in `result`. Borrows the policy
// and the `Question`, which holds the request and the ConfigMaps that were fetched for it.
struct Rollout {
  const policy::Policy& policy;
  const policy::Question& question;
  // The policy's rule that selected the object, with its mode, such as `warn` or `enforce`.
  policy::RuleHit rule;
  const kube::AdmissionRequest& request = question.request;
  policy::ReviewResult result = {};

  // Returns the options with which to run `check` for this request.
  [[nodiscard]] check::CheckOptions check_options() const;
  // Returns what is needed to generate the object's manifest: its apiVersion, kind, name and
  // namespace, and the given limits on the number of JSON values and bytes.
  [[nodiscard]] ManifestOptions manifest_options(std::size_t max_values,
                                                 std::size_t max_bytes) const;

  [[nodiscard]] bool is_refused() const {
    return std::ranges::any_of(result.findings, policy::denies);
  }
  // Returns the collector that decides whether a finding refuses the write, warns or is suppressed.
  // It uses the policy, the rule's mode, and the finding's evidence: facts such as "the stored
  // object has this error too".
  [[nodiscard]] policy::FindingCollector collector() const {
    return policy::FindingCollector(policy.model(), question.now, request.namespace_name,
                                    question.write())
        .with_workload_mode(rule.mode);
  }
  // In the functions below, `field` is the part of the object that a finding is about, such as
  // "spec.template".

  // Returns the finding, labelled with this field and with the name of `rule`.
  [[nodiscard]] policy::Finding label_finding_with_field_and_rule(std::string_view field,
                                                                  policy::Finding finding) const;
  // Adds a finding about `field` to the result. For a loss of traces that the policy confirms as
  // intended, `handling` points to that confirmation, and the finding is suppressed.
  void add(std::string_view field, policy::Finding finding, const policy::Handling& handling = {});
  // Wraps the diagnostic in a finding, and adds it with the mode of `rule`.
  void add(std::string_view field, Diagnostic problem, policy::EvidenceSet evidence = {});

  // Reports that the update may lose traces. Call this if the new object was checked, but comparing
  // it with the stored object would take too much work.
  void report_possible_trace_loss(std::string_view field);
  // Warns that an object is too large to be checked at all. Set `may_lose_traces` if the update
  // changes a field on which traces depend, so that a strict policy can still refuse the update.
  void report_object_too_large(std::string_view field, bool may_lose_traces);
};

// Checks a Deployment, StatefulSet or DaemonSet, and adds the findings to the rollout.
void judge_workload(Rollout& rollout);
// Returns the names of the ConfigMaps to fetch before calling judge_workload().
[[nodiscard]] std::vector<std::string> list_workload_config_maps(const Rollout& rollout);

// Reports why a workload of a Helm release would not start with the files in `verdict`.
void check_start_of_planned_workload(Rollout& rollout, const Workload& workload,
                                     const MountedVerdict& verdict);

// Checks a TempoStack or TempoMonolithic, and adds the findings to the rollout.
void judge_operator_resource(Rollout& rollout);

}  // namespace tempo_admission::admission
