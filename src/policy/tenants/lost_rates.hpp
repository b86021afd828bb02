// Finds the tenants that an update leaves without a rate, so that Tempo refuses all their spans.
#pragma once

#include <set>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/tempo/overrides.hpp"
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::policy {

// Returns the tenants of `after` that omit their rate or burst size, unless their entry in `before`
// already omitted one or set it to 0. A written 0 is taken as intended, so it does not count.
[[nodiscard]] std::set<const tempo::Tenant*> tenants_that_lose_their_rate(
    const tempo::OverridesJudgement& before, const tempo::OverridesJudgement& after);

// Returns the error for such a tenant. Its message and its hint quote nothing from the file.
[[nodiscard]] Diagnostic lost_rate(const tempo::Tenant& tenant);

}  // namespace tempo_admission::policy
