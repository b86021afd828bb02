// Runs the three steps that every kind of input goes through: resolve, judge and place.
#pragma once

#include <vector>
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::check {

[[nodiscard]] CheckRun check_texts(const policy::Policy& policy, const CheckOptions& options,
                                   std::vector<NamedText> texts);

}  // namespace tempo_admission::check
