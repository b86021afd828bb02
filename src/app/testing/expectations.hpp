// Compares the outcome of a policy test with the test's expectations.
#pragma once

#include "app/policy_source.hpp"
#include "tempo_admission/admission/test_run.hpp"
#include "tempo_admission/policy/policy_tests.hpp"

namespace tempo_admission::app {

// Returns "expected" and "got" lines for each mismatch, or nothing if the test passes. A value that
// `policy` reads from a file is not printed.
[[nodiscard]] Lines unmet_expectations(const policy::PolicyTest& test,
                                       const admission::TestOutcome& outcome,
                                       const ReadyPolicy& policy);

}  // namespace tempo_admission::app
