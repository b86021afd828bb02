// What is wrong with an overrides file beside the tempo.yaml that reads it, though each is fine
// alone. Knows nothing of where the two are from.
#pragma once

#include <string_view>
#include <vector>

#include "policy/judge/config_map_under_rule.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::policy {

struct BothFiles {
  const ReadConfig& config;
  const std::vector<tempo::Tenant>& tenants;
  std::string_view key;  // of the overrides file
};

// Warnings, with positions in the overrides file; at most one for each tenant and kind. What
// `effort` has no steps for is yaml/too-costly instead.
[[nodiscard]] Diagnostics check_both_files(const BothFiles& files, Effort& effort);

// Only configmap/defaults-lost, for the tempo.yaml of TempoFlags, and outside the review's budget.
[[nodiscard]] Diagnostics check_defaults_elsewhere(const ConfigMapUnderRule& config_map,
                                                   const std::vector<tempo::Tenant>& tenants);

}  // namespace tempo_admission::policy
