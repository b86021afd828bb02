// tempo-operator writes only a few fields into a tenant's entry, so a TempoStack cannot meet a
// limit that requires another field.
#pragma once

#include "policy/judge/config_map_under_rule.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::policy {

// Returns whether to exempt the tenant from `violation`, because the policy requires a field that
// tempo-operator cannot set. An exempted violation is reported as a warning instead, unless the
// field would have no effect. `mode` is the mode of the violated limit.
[[nodiscard]] bool spare_operator_entry(ConfigMapUnderRule& config_map, Mode mode,
                                        const tempo::Tenant& tenant, const Diagnostic& violation);

}  // namespace tempo_admission::policy
