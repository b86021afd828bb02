// The webhook's judge for every kind of object. The server, `review`, the benchmarks and the
// fuzzers call this and nothing else.
#pragma once

#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/policy/admit.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"

namespace tempo_admission::check {

// As policy::decide(), and also for workloads and the resources of tempo-operator.
[[nodiscard]] policy::Decision decide_any_kind(const policy::Policy& policy,
                                               const policy::Question& question);

class Admitter : public policy::Admitter {
 public:
  explicit Admitter(kube::JsonLimits limits = {});
};

}  // namespace tempo_admission::check
