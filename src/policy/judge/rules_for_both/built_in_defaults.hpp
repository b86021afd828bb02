// A tenant's entry in the overrides file replaces Tempo's defaults, so Tempo refuses all spans of a
// tenant whose entry omits the ingestion rate. The option --keep-defaults repairs such an entry by
// writing the defaults into it. This header provides the defaults that are built into Tempo.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/readings.hpp"
#include "tempo_admission/tempo/effective_config.hpp"
#include "tempo_admission/tempo/setting.hpp"
#include "tempo_admission/tempo/text.hpp"

namespace tempo_admission::policy {

// One of Tempo's default limits, in the form in which `--keep-defaults` writes it into a tenant's
// entry.
struct WrittenDefault {
  std::string_view path;       // For example "ingestion.rate_limit_bytes".
  std::string_view flat_name;  // The name in Tempo's legacy format: "ingestion_rate_limit_bytes".
  std::string text;            // The value, as a decimal number.
};

// Looks up Tempo's built-in defaults for the tenant limits that a tempo.yaml does not set. Borrows
// its arguments.
class BuiltInDefaults {
 public:
  // `config_map` is the reviewed object, and `config` is the parsed tempo.yaml. Pass
  // `config_source` if tempo.yaml comes from outside the reviewed object. It shows whether the file
  // is in a Secret, whose values must not be revealed.
  BuiltInDefaults(const ConfigMapUnderRule& config_map, const ReadConfig& config,
                  const tempo::Text* config_source = nullptr);

  // Returns the defaults that `--keep-defaults` writes into a tenant's entry: the rate, the burst,
  // the number of live traces and the size of a trace. Defaults that tempo.yaml sets are left out.
  // The result is empty without that option, or if any value is unknown or secret.
  [[nodiscard]] std::vector<WrittenDefault> for_entry() const;

 private:
  // Returns the value that Tempo uses at `path` for a tenant without an entry.
  [[nodiscard]] tempo::Setting effective_default(std::string_view path) const;

  const ConfigMapUnderRule& config_map_;
  const tempo::Text* config_source_;
  tempo::EffectiveConfig config_;  // Combines tempo.yaml with Tempo's flags and defaults.
};

}  // namespace tempo_admission::policy
