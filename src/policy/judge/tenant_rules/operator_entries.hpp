// tempo-operator writes only a few fields into a tenant's entry, so a TempoStack cannot meet a
// limit that requires another field.
#pragma once

#include "policy/judge/config_map_under_rule.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::policy {

// Returns whether `violation` must not be an error, because it is about a field that tempo-operator
// cannot set. If the missing field matters, this adds a warning instead. `mode` is the mode of the
// violated limit.
[[nodiscard]] bool spare_operator_entry(ConfigMapUnderRule& config_map, Mode mode,
                                        const tempo::Tenant& tenant, const Diagnostic& violation);

}  // namespace tempo_admission::policy
