// Compares what happened to the write of a test with what the test expects.
#pragma once

#include "app/policy_source.hpp"
#include "tempo_admission/admission/test_run.hpp"
#include "tempo_admission/policy/policy_tests.hpp"

namespace tempo_admission::app {

// The lines that show both; empty if the test passes. A value that `policy` has from a file is not
// shown.
[[nodiscard]] Lines unmet_expectations(const policy::PolicyTest& test,
                                       const admission::TestOutcome& outcome,
                                       const ReadyPolicy& policy);

}  // namespace tempo_admission::app
