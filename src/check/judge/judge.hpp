// The second step: every rule runs here, once, whatever the way in. decide() has the rules about
// one object, which the webhook runs too; this folder adds those that need more than it can see.
#pragma once

#include "check/judge/unplaced_results.hpp"
#include "check/resolve/resolved.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::check {

[[nodiscard]] UnplacedResults judge(const policy::Policy& policy, const CheckOptions& options,
                                    const ResolvedInputs& resolved);

}  // namespace tempo_admission::check
