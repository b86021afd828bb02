// Describes, for one checked object or file, whether Tempo can load it and run with it.
#pragma once

#include <string>

#include "app/report/report.hpp"

namespace tempo_admission::app {

// Returns whether Tempo's version is unknown and only some of the known versions load the files.
[[nodiscard]] bool only_some_load(const CheckResult& result);

// Returns a phrase such as "Tempo 2.9 (flag) loads it", where "flag" is the source of the version.
// If it is not known whether Tempo loads the file, returns the reason.
[[nodiscard]] std::string tempo_verdict(const CheckResult& result);

}  // namespace tempo_admission::app
