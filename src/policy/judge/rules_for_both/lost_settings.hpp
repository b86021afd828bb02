// A tenant's entry replaces the "*" entry and Tempo's defaults as a whole. This file lists the
// settings that a tenant has without its entry, and loses if the entry omits them.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/readings.hpp"
#include "policy/judge/files/tempo_file.hpp"
#include "tempo_admission/tempo/effective_config.hpp"
#include "tempo_admission/tempo/field.hpp"
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::policy {

// Says where the value of a setting comes from. The first three are the user's files.
enum class ValueSource : std::uint8_t { stored_entry, wildcard, defaults, built_in, policy };

struct LostSetting {
  tempo::Field field;  // Its path is always a field of Tempo's schema, and never a key of a map.
  ValueSource source = ValueSource::defaults;
  bool is_credential = false;
};

// Returns the fields that the entry sets to anything but zero.
[[nodiscard]] std::vector<LostSetting> settings_of_entry(const tempo::Tenant& entry,
                                                         ValueSource source);

// Holds what a tenant gets if neither its own entry nor "*" applies. Borrows its argument.
class TenantDefaults {
 public:
  explicit TenantDefaults(const ConfigMapUnderRule& config_map);

  // Returns those that an entry does not inherit. The rate and the burst are always among them.
  [[nodiscard]] const std::vector<LostSetting>& settings() const { return settings_; }
  // Returns the retention of an entry that sets none, in nanoseconds, if it is known.
  [[nodiscard]] std::optional<std::int64_t> fallback_retention() const { return retention_; }
  // Returns false if tempo.yaml may set defaults that settings() lacks.
  [[nodiscard]] bool are_all_known() const { return are_all_known_; }
  // Returns false if tempo.yaml comes from a Secret or from a fetched ConfigMap.
  [[nodiscard]] bool may_be_quoted() const { return file_.may_be_quoted(); }

 private:
  [[nodiscard]] std::optional<LostSetting> from_file(std::string_view path) const;
  [[nodiscard]] std::optional<LostSetting> from_tempo(std::string_view path) const;

  const ConfigMapUnderRule& config_map_;
  TempoFile file_;
  const ReadConfig* config_;  // This is null if tempo.yaml is not known.
  tempo::EffectiveConfig effective_;
  std::vector<LostSetting> settings_;
  std::optional<std::int64_t> retention_;
  bool are_all_known_ = false;
};

}  // namespace tempo_admission::policy
