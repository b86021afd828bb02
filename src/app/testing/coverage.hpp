// Finds the parts of a policy that could be deleted without a test noticing.
#pragma once

#include <chrono>
#include <vector>

#include "app/policy_source.hpp"
#include "tempo_admission/admission/test_run.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/policy_tests.hpp"

namespace tempo_admission::app {

struct FinishedTest {
  policy::PolicyTest test;
  admission::TestOutcome outcome;
};

// Returns the names of the policy's elements, such as rules and limits, that could be removed
// without any test noticing. `tested` is `ready.policy` with the webhook's --mode applied.
[[nodiscard]] Lines list_untested_policy_parts(const policy::Policy& tested,
                                               const ReadyPolicy& ready,
                                               const std::vector<FinishedTest>& tests,
                                               std::chrono::sys_seconds now);

}  // namespace tempo_admission::app
