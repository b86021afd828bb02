// Users can test their policy without a cluster. Each test describes one write of an object.
// run_test() simulates the API server, and sends that write through both phases of the webhook:
// mutate, then validate.
#pragma once

#include <chrono>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "tempo_admission/base/result.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/policy_tests.hpp"

namespace tempo_admission::admission {

// Describes how the webhook handled the write. The caller compares this with the test's
// expectations.
struct TestOutcome {
  struct Finding {
    std::string code;
    std::string path;  // The path of the field that has the problem.
    std::string message;
    bool denies = false;  // True if this finding makes the webhook refuse the write.

    friend bool operator==(const Finding&, const Finding&) = default;
  };

  // The names of the policy's rules that apply to the object.
  std::set<std::string> rules = {};
  // Explains why no rule applies to the object. Empty if a rule applies.
  std::string not_selected_reason = {};
  std::vector<Finding> findings = {};
  // The object would be stored with these annotations, whose values may be secret.
  std::map<std::string, std::string> annotations = {};

  friend bool operator==(const TestOutcome&, const TestOutcome&) = default;
};

// Runs the test at the date that it specifies, or else at `now`. A refused write is a normal
// outcome. Returns an error only if the test does not describe a valid request.
[[nodiscard]] Result<TestOutcome> run_test(const policy::Policy& policy,
                                           const policy::PolicyTest& test,
                                           std::chrono::sys_seconds now);

}  // namespace tempo_admission::admission
