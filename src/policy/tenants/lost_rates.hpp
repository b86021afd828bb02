// A tenant's entry in Tempo's overrides file inherits no defaults. If the entry omits the ingestion
// rate or the burst size, Tempo takes that field as 0, and refuses all spans of the tenant. These
// functions find the tenants to which an update of the file does this by accident.
#pragma once

#include <set>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/tempo/overrides.hpp"
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::policy {

// Returns whether the entry sets the rate or the burst to 0, which blocks the tenant on purpose.
[[nodiscard]] bool has_zero_rate_or_burst(const tempo::Tenant& tenant);

// Compares the parsed overrides file before and after an update. Returns the tenants of `after`
// that omit the rate or the burst. Two kinds of tenants are left out:
// - a tenant that was blocked in `before` already;
// - a tenant that `after` blocks on purpose, with an explicit 0 in the other field.
[[nodiscard]] std::set<const tempo::Tenant*> tenants_that_lose_their_rate(
    const tempo::OverridesJudgement& before, const tempo::OverridesJudgement& after);

// Returns the error for a tenant whose entry newly omits the rate or the burst. Its message and its
// hint quote nothing from the file.
[[nodiscard]] Diagnostic lost_rate(const tempo::Tenant& tenant);

}  // namespace tempo_admission::policy
