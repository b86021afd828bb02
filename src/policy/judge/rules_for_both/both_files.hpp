// What is wrong with an overrides file beside the tempo.yaml that reads it, though each is fine
// alone. Knows nothing of where the two are from.
#pragma once

#include <span>
#include <string_view>
#include <vector>

#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/rules_for_both/built_in_defaults.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::policy {

struct BothFiles {
  const FindingCollector& collector;  // only asked what is suppressed
  const ReadConfig& config;
  const std::vector<tempo::Tenant>& tenants;
  std::string_view key;                             // of the overrides file
  std::span<const TempoContainer> containers = {};  // with their flags
  bool is_mounted = false;                    // Tempo is known to read that file, whatever its key
  std::size_t max_named = 3;                  // fields in one message
  const BuiltInDefaults* defaults = nullptr;  // null: only what tempo.yaml spells out is compared
};

// Warnings, with positions in the overrides file; at most one for each tenant and kind. What
// `effort` has no steps for is yaml/too-costly instead.
[[nodiscard]] Diagnostics check_both_files(const BothFiles& files, Effort& effort);

// The same for the tempo.yaml of the setup, which another object or file holds, outside the
// review's budget. If that is not wholly known, only the defaults that tenants lose are reported.
[[nodiscard]] Diagnostics check_against_setup(const ConfigMapUnderRule& config_map,
                                              std::string_view key,
                                              const std::vector<tempo::Tenant>& tenants);

// Returns whether a tenant without the field has the same value.
[[nodiscard]] bool is_zero(const tempo::FieldValue& value);

// Returns whether tempo.yaml spells out a credential at or below `path`.
[[nodiscard]] bool has_credential_at(const ReadConfig& config, std::string_view path);

// Returns whether the entry is written in Tempo's legacy format.
[[nodiscard]] bool is_flat(const tempo::Tenant& tenant);

}  // namespace tempo_admission::policy
