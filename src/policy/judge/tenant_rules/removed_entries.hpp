// Checks what a tenant inherits, once its entry is removed, against that tenant's limits.
#pragma once

#include "policy/judge/config_map_under_rule.hpp"
#include "policy/tenants/tenant_changes.hpp"

namespace tempo_admission::policy {

// This only warns, because the tenant may be gone for good. The tenant inherits the entry "*", or
// else the defaults of tempo.yaml, which are known only if that file is in the same object.
void warn_of_removed_entries(ConfigMapUnderRule& config_map, const FileDiff& diff);

}  // namespace tempo_admission::policy
