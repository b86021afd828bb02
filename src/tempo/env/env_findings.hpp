// What can be wrong with references to environment variables, and how it is worded. Knows nothing
// of the files that hold them.
#pragma once

#include <string>
#include <string_view>

#include "tempo/findings/report.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission::tempo {

// One problem with a reference to a variable.
struct EnvProblem {
  const FindingInfo* code = nullptr;
  Position position = {};
  std::string reference = {};  // the start of the reference, up to the end of its name
  std::string next = {};       // the character where reading it stopped; may be empty
  bool is_in_comment = false;  // of a file that is expanded as a whole
};

// "${NAME": what may be shown of a reference, whose arguments may be secrets.
[[nodiscard]] std::string_view without_arguments(std::string_view reference);

void report_env_problem(const EnvProblem& problem, Report& report);

}  // namespace tempo_admission::tempo
