// A policy can raise a warning to an error. `policy test` then reports if none of the user's tests
// is refused with that error. But some warnings can never refuse a write, for example because no
// enforced rule reports them. This header identifies such warnings, so that the user is not asked
// for an impossible test.
#pragma once

#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::policy {

// Returns whether the webhook could refuse some write if this warning were an error. `warning`
// describes a kind of finding, such as overrides/no-rate-limit.
[[nodiscard]] bool can_refuse_write_if_raised_to_error(const FindingInfo& warning,
                                                       const Model& model);

}  // namespace tempo_admission::policy
