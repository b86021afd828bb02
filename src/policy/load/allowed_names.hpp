// Reads the policy's `tenantIds.allow`: the globs that the name of a Tempo tenant must match. A
// glob may be a template. For example, "{{ namespace }}_*" lets a ConfigMap in the namespace shop
// configure the tenant shop_eu, but not the tenant bank_eu.
#pragma once

#include "policy/model/text_rule.hpp"
#include "policy/policy_reader.hpp"

namespace tempo_admission::policy {

// Reads `allow` from the YAML mapping `tenant_ids`, and stores the globs in `names`.
//
// If some glob is a template, this function also forbids the wildcard tenant "*". Tempo applies the
// wildcard's settings to all unlisted tenants, including the tenants of other namespaces.
void read_allowed_names(const Section& tenant_ids, TenantNameRules& names);

}  // namespace tempo_admission::policy
