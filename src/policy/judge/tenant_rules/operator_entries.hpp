// tempo-operator writes only a few fields into a tenant's entry, so a TempoStack cannot meet a
// limit that demands another field.
#pragma once

#include "policy/judge/config_map_under_rule.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::policy {

// Returns whether `breach`, of a limit in `mode`, is about such a field and must not be an error.
// If the missing field matters, this notes a warning in its place.
[[nodiscard]] bool spare_operator_entry(ConfigMapUnderRule& config_map, Mode mode,
                                        const tempo::Tenant& tenant, const Diagnostic& breach);

}  // namespace tempo_admission::policy
