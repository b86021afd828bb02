// The second of the three steps of a check (resolve, judge, place). It runs the rules, in the same
// way for every kind of input. The rules about a single object are in decide(), which the webhook
// runs too. This folder adds the rules that need several objects or files.
#pragma once

#include "check/judge/unplaced_results.hpp"
#include "check/resolve/resolved.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::check {

[[nodiscard]] ResultsBeforeSourceMapping judge(const policy::Policy& policy,
                                               const CheckOptions& options,
                                               const ResolvedInputs& resolved);

}  // namespace tempo_admission::check
