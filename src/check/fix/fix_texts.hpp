// Corrects texts, hands them over, and reports what is left.
#pragma once

#include <functional>
#include <vector>
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/result.hpp"

namespace tempo_admission::check {

// An ordinary check of some texts.
using Check = std::function<CheckRun(const CheckOptions&, std::vector<NamedText>)>;

[[nodiscard]] CheckRun fix_texts(const CheckOptions& options, std::vector<NamedText> texts,
                                 const Check& check, const FixTarget& target);

// The report on the texts as fix_texts() would leave them.
[[nodiscard]] CheckReport report_after_fix(const CheckOptions& options,
                                           std::vector<NamedText> texts, const Check& check);

}  // namespace tempo_admission::check
