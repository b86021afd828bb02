// The tenants that an update leaves without a rate, so that Tempo refuses all their spans.
#pragma once

#include <set>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/tempo/overrides.hpp"
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::policy {

// Those of `after` that could send spans before. A written 0 is meant, so it does not count.
[[nodiscard]] std::set<const tempo::Tenant*> tenants_that_lose_their_rate(
    const tempo::OverridesJudgement& before, const tempo::OverridesJudgement& after);

// The error for such a tenant. Its message and its hint quote nothing.
[[nodiscard]] Diagnostic lost_rate(const tempo::Tenant& tenant);

}  // namespace tempo_admission::policy
