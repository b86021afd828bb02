// The second step of a check, which runs every rule once for any kind of input. decide() implements
// the rules about a single object, which the webhook runs too. This folder adds the rules that need
// more context.
#pragma once

#include "check/judge/unplaced_results.hpp"
#include "check/resolve/resolved.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::check {

[[nodiscard]] UnplacedResults judge(const policy::Policy& policy, const CheckOptions& options,
                                    const ResolvedInputs& resolved);

}  // namespace tempo_admission::check
