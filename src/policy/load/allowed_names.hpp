// Reads `tenantIds.allow`, whose globs may have {{ namespace }}.
#pragma once

#include "policy/model/text_rule.hpp"
#include "policy/policy_reader.hpp"

namespace tempo_admission::policy {

// Stores the globs in `names`. If one of them has a template, this also forbids the tenant "*",
// whose entry would set the limits of other teams.
void read_allowed_names(const Section& tenant_ids, TenantNameRules& names);

}  // namespace tempo_admission::policy
