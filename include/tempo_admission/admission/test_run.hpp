// Sends the write of a test through both phases of the webhook, as an API server does.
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

  std::set<std::string> rules = {};  // that select the object
  std::string why_unselected = {};   // empty if a rule selects it
  std::vector<Finding> findings = {};
  std::map<std::string, std::string> annotations = {};  // of the stored object; they may be secret

  friend bool operator==(const TestOutcome&, const TestOutcome&) = default;
};

// The test's own date wins over `now`. Error: why the webhook would not take the request.
[[nodiscard]] Result<TestOutcome> run_test(const policy::Policy& policy,
                                           const policy::PolicyTest& test,
                                           std::chrono::sys_seconds now);

}  // namespace tempo_admission::admission
