// Compares the outcome of a policy test with the test's expectations.
#pragma once

#include "app/policy_source.hpp"
#include "tempo_admission/admission/test_run.hpp"
#include "tempo_admission/policy/policy_tests.hpp"

namespace tempo_admission::app {

// Returns "expected" and "got" lines for each mismatch, or nothing if the test passes. An
// annotation value that the policy reads from a file may be secret, so the file's name is shown
// instead.
[[nodiscard]] Lines unmet_expectations(const policy::PolicyTest& test,
                                       const admission::TestOutcome& outcome,
                                       const ReadyPolicy& policy);

}  // namespace tempo_admission::app
