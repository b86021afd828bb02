// Sends the write that a policy test describes through both phases of the webhook, mutate and
// validate, as an API server does.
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

struct TestOutcome {
  struct Finding {
    std::string code;
    std::string path;
    std::string message;
    bool denies = false;

    friend bool operator==(const Finding&, const Finding&) = default;
  };

  // These rules select the object.
  std::set<std::string> rules = {};
  // The reason is empty if a rule selects the object.
  std::string why_unselected = {};
  std::vector<Finding> findings = {};
  // The object would be stored with these annotations, whose values may be secret.
  std::map<std::string, std::string> annotations = {};

  friend bool operator==(const TestOutcome&, const TestOutcome&) = default;
};

// Runs the test at its own date, or at `now` if it has none. An error says why the webhook would
// not take the request.
[[nodiscard]] Result<TestOutcome> run_test(const policy::Policy& policy,
                                           const policy::PolicyTest& test,
                                           std::chrono::sys_seconds now);

}  // namespace tempo_admission::admission
