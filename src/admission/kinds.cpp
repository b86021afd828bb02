// Hands each reviewed object to the checks for its kind. A `question` holds the admission request
// and the ConfigMaps that were fetched for it.
#include "tempo_admission/admission/kinds.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "admission/rollout.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/deletion.hpp"
#include "tempo_admission/policy/decide.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/modes.hpp"
#include "tempo_admission/policy/owner_confirmations.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/rollouts.hpp"
#include "tempo_admission/policy/wanted_config_maps.hpp"

namespace tempo_admission::admission {
namespace {

// `core` is the core API group, which includes Services, ConfigMaps and Secrets.
enum class Kind : std::uint8_t { core, workload, operator_resource, other };

Kind kind_of(const kube::AdmissionRequest& request) {
  if (request.kind.group.empty()) return Kind::core;
  if (request.kind.group == policy::workload_group) return Kind::workload;
  return request.kind.group == policy::operator_group ? Kind::operator_resource : Kind::other;
}

// Returns a `Rollout`, which collects the findings about a workload or operator resource. Returns
// nullopt if there is nothing to check: no rule selects the object, or the write only lets a
// deletion finish, for example by removing a finalizer.
std::optional<Rollout> start_workload_review_if_selected(const policy::Policy& policy,
                                                         const policy::Question& question) {
  // A policy can give each namespace its own mode.
  const policy::Policy& namespace_policy = in_namespace(policy, question);
  const auto rule = policy::find_rollout_rule(namespace_policy, question);
  if (!rule || only_serves_deletion(question.request)) return std::nullopt;
  return Rollout{.policy = namespace_policy, .question = question, .rule = *rule};
}

// Returns the webhook's decision about a workload or operator resource. `judge` runs the checks for
// that kind of object.
policy::Decision decide_workload_or_operator_resource(const policy::Policy& policy,
                                                      const policy::Question& question,
                                                      void (&judge)(Rollout&)) {
  auto rollout = start_workload_review_if_selected(policy, question);
  if (!rollout) return {};
  rollout->result.rules = {rollout->rule};
  judge(*rollout);
  return policy::concluded(policy, question, std::move(rollout->result));
}

// Returns the names of the ConfigMaps whose files the checks need.
std::vector<std::string> list_needed_config_maps(const policy::Policy& policy,
                                                 const policy::Question& question) {
  if (kind_of(question.request) != Kind::workload)
    return policy::wanted_config_maps(policy, question.request);
  const auto rollout = start_workload_review_if_selected(policy, question);
  return rollout ? list_workload_config_maps(*rollout) : std::vector<std::string>();
}

policy::Decision decide_by_kind(const policy::Policy& policy, const policy::Question& question) {
  switch (kind_of(question.request)) {
    case Kind::core:
      return policy::decide(policy, question);
    case Kind::workload:
      return decide_workload_or_operator_resource(policy, question, judge_workload);
    case Kind::operator_resource:
      return decide_workload_or_operator_resource(policy, question, judge_operator_resource);
    case Kind::other:
      break;
  }
  return {};
}

}  // namespace

std::vector<std::string> config_maps_wanted_for(const policy::Policy& policy,
                                                const policy::Question& question) {
  std::vector<std::string> names = list_needed_config_maps(policy, question);
  // Also fetch the ConfigMap in which the owners of a namespace can confirm that a loss of traces
  // is intended. Without a confirmation, a write that loses traces does not pass.
  const kube::AdmissionRequest& request = question.request;
  const bool may_lose_traces = !names.empty() || (request.operation == kube::Operation::update &&
                                                  !request.is_core("Service"));
  if (may_lose_traces && owners_may_confirm(policy, question))
    names.insert(names.begin(), policy::confirmations_config_map);
  return names;
}

policy::Decision decide_any_kind(const policy::Policy& policy, const policy::Question& question) {
  if (question.fetched.config_maps.empty()) return decide_by_kind(policy, question);
  return decide_by_kind(apply_owner_confirmations(policy, question), question);
}

}  // namespace tempo_admission::admission
