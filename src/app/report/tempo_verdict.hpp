// Describes whether Tempo loads and runs with the files of one result.
#pragma once

#include <string>

#include "app/report/report.hpp"

namespace tempo_admission::app {

// Returns whether Tempo's version is unknown and only some of the known versions load the files.
[[nodiscard]] bool only_some_load(const CheckResult& result);

// Returns, for example, "Tempo 2.9 (flag) loads it", or the reason why that cannot be determined.
[[nodiscard]] std::string tempo_verdict(const CheckResult& result);

}  // namespace tempo_admission::app
