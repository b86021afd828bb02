#include "tempo_admission/check/admit.hpp"

#include <string>
#include <utility>
#include <vector>

#include "check/admission/rollout.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/policy/admit.hpp"
#include "tempo_admission/policy/decide.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/modes.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/rollouts.hpp"
#include "tempo_admission/policy/wanted_config_maps.hpp"

namespace tempo_admission::check {
namespace {

bool is_about_workload(const policy::Question& question) {
  return question.request.kind.group == policy::workload_group;
}

std::vector<std::string> wanted_for_any_kind(const policy::Policy& policy,
                                             const policy::Question& question) {
  if (!is_about_workload(question)) return policy::wanted_config_maps(policy, question.request);
  const policy::Policy& local = in_namespace(policy, question);
  const auto rule = policy::rollout_rule_for(local, question);
  return rule ? config_maps_of_workload({local, question, *rule}) : std::vector<std::string>();
}

}  // namespace

policy::Decision decide_any_kind(const policy::Policy& policy, const policy::Question& question) {
  if (question.request.kind.group.empty()) return policy::decide(policy, question);
  const policy::Policy& local = in_namespace(policy, question);
  const auto rule = policy::rollout_rule_for(local, question);
  if (!rule) return {};
  Rollout rollout{local, question, *rule};
  rollout.decision.rules = {*rule};
  if (is_about_workload(question))
    judge_workload(rollout);
  else
    judge_operator_resource(rollout);
  return policy::concluded(policy, question, std::move(rollout.decision));
}

Admitter::Admitter(kube::JsonLimits limits)
    : policy::Admitter(limits, {wanted_for_any_kind, decide_any_kind}) {}

}  // namespace tempo_admission::check
