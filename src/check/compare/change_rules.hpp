// Asks decide() about the update that a change will be, for the policy's rules about changes.
#pragma once

#include "tempo_admission/check/installed.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/text_format.hpp"

namespace tempo_admission::check {

// What only an update or a deletion shows: the rest is found in the new files alone. `after` is
// null if the installation is gone. Positions are in its text of this format.
[[nodiscard]] policy::Decision decide_update(const policy::Policy& policy,
                                             const CheckOptions& options, const Installed& before,
                                             const Installed* after, policy::TextFormat format);

}  // namespace tempo_admission::check
