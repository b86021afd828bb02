// Users can test their policy without a cluster. Each test describes one write of an object.
// run_test() plays the API server, and sends that write through both phases of the webhook: mutate,
// then validate.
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

// Says what the webhook did with the write. The caller compares this with what the test expects.
struct TestOutcome {
  struct Finding {
    std::string code;
    std::string path;  // This is the path of the faulty field.
    std::string message;
    bool denies = false;  // The finding refuses the write.

    friend bool operator==(const Finding&, const Finding&) = default;
  };

  // These are the names of the policy's rules that apply to the object.
  std::set<std::string> rules = {};
  // If no rule applies, this text says why. Otherwise it is empty.
  std::string not_selected_reason = {};
  std::vector<Finding> findings = {};
  // The object would be stored with these annotations, whose values may be secret.
  std::map<std::string, std::string> annotations = {};

  friend bool operator==(const TestOutcome&, const TestOutcome&) = default;
};

// Runs the test at its own date, or at `now` if it has none. A refused write is a normal outcome.
// An error means that the test does not make a valid request.
[[nodiscard]] Result<TestOutcome> run_test(const policy::Policy& policy,
                                           const policy::PolicyTest& test,
                                           std::chrono::sys_seconds now);

}  // namespace tempo_admission::admission
