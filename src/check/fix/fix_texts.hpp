// Corrects texts, hands them over, and reports what is left.
#pragma once

#include <functional>
#include <vector>
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/result.hpp"

namespace tempo_admission::check {

// What a fix asks about texts.
struct Checks {
  std::function<CheckRun(const CheckOptions&, std::vector<NamedText>)> check;  // an ordinary one
  std::function<bool(const std::vector<NamedText>& before, const std::vector<NamedText>& after)>
      loses_traces;
};

[[nodiscard]] CheckRun fix_texts(const CheckOptions& options, std::vector<NamedText> texts,
                                 const Checks& checks, const FixTarget& target);

// The report on the texts as fix_texts() would leave them.
[[nodiscard]] CheckReport report_after_fix(const CheckOptions& options,
                                           std::vector<NamedText> texts, const Checks& checks);

}  // namespace tempo_admission::check
