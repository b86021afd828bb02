// Reads `tenantIds.allow`, whose globs may have {{ namespace }}.
#pragma once

#include "policy/model/text_rule.hpp"
#include "policy/policy_reader.hpp"

namespace tempo_admission::policy {

// With a template, it also forbids the entry "*", which would set the limits of other teams.
void read_allowed_names(const Section& tenant_ids, TenantNameRules& names);

}  // namespace tempo_admission::policy
