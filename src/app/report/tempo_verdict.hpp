// Says in words what Tempo does with the files of one result.
#pragma once

#include <string>

#include "app/report/report.hpp"

namespace tempo_admission::app {

// Returns whether the version is unknown, and only some of the known ones load the files.
[[nodiscard]] bool only_some_load(const CheckResult& result);

// For example "Tempo 2.9 (flag) loads it", or why that cannot be said.
[[nodiscard]] std::string tempo_verdict(const CheckResult& result);

}  // namespace tempo_admission::app
