// Applies automatic fixes to files, passes them to a `FixTarget`, and reports the remaining
// findings.
#pragma once

#include <functional>
#include <vector>
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/result.hpp"

namespace tempo_admission::check {

// The callbacks with which fix_texts() evaluates files.
struct Checks {
  std::function<CheckRun(const CheckOptions&, std::vector<NamedText>)> check;
  std::function<bool(const std::vector<NamedText>& before, const std::vector<NamedText>& after)>
      loses_traces;
};

[[nodiscard]] CheckRun fix_texts(const CheckOptions& options, std::vector<NamedText> texts,
                                 const Checks& checks, const FixTarget& target);

}  // namespace tempo_admission::check
