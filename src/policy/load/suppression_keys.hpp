// A suppression in a policy hides the findings (reported problems) with one code. Its keys
// `tenants` and `path` narrow it to some tenants or to one setting.
//
// Such a key is "idle" if no finding with that code can match it. For example, a finding about a
// Service is never about a tenant, so a suppression of it with `tenants` would hide nothing.
#pragma once

#include "policy/policy_reader.hpp"
#include "tempo_admission/policy/suppression.hpp"

namespace tempo_admission::policy {

// Returns whether the suppression can never apply, because no finding with its code can match its
// `tenants` or its `path`.
[[nodiscard]] bool has_unmatchable_filter(const Suppression& suppression);
// Warns if `tenants` or `path` can never match a finding with the suppression's code. `section` is
// the suppression's mapping in the policy file.
void warn_of_idle_keys(const Section& section, const Suppression& suppression);

}  // namespace tempo_admission::policy
