// A tenant whose entry is removed from the overrides file can still send spans. The tenant then
// inherits the entry "*", or else the defaults of tempo.yaml. Those values may break the policy's
// limits for that tenant, such as "a rate of at most 5MB for `dev`".
#pragma once

#include "policy/judge/config_map_under_rule.hpp"
#include "policy/tenants/tenant_changes.hpp"

namespace tempo_admission::policy {

// Warns if a tenant whose entry is removed would inherit values that break the policy's limits.
// `diff` has the entries before and after the write. The write is not refused, because the tenant
// may no longer exist. If tempo.yaml was fetched from another ConfigMap, its defaults are checked
// only against maximums, and are not quoted.
void warn_of_removed_entries(ConfigMapUnderRule& config_map, const FileDiff& diff);

}  // namespace tempo_admission::policy
