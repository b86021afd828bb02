// Reads a file of policy tests, together with the object files that it refers to.
#pragma once

#include <string>

#include "app/policy_source.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/policy/policy_tests.hpp"

namespace tempo_admission::app {

// On failure, returns a line for each mistake, with its location.
[[nodiscard]] Result<policy::PolicyTests, Lines> read_test_file(const std::string& file);

}  // namespace tempo_admission::app
