// Reads a file of tests together with the objects that it names.
#pragma once

#include <string>

#include "app/policy_source.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/policy/policy_tests.hpp"

namespace tempo_admission::app {

// Error: a line for each mistake, with its place.
[[nodiscard]] Result<policy::PolicyTests, Lines> read_test_file(const std::string& file);

}  // namespace tempo_admission::app
