// Tempo's own defaults, as --keep-defaults writes them into an entry that has no rate.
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

// A limit as --keep-defaults writes it into an entry.
struct WrittenDefault {
  std::string_view path;
  std::string_view flat_name;
  std::string text;
};

// Borrows all that it is given. `text` is null if tempo.yaml is in the reviewed object.
class BuiltInDefaults {
 public:
  BuiltInDefaults(const ConfigMapUnderRule& config_map, const ReadConfig& config,
                  const tempo::Text* text = nullptr);

  // Tempo's own rate, burst and caps, as far as tempo.yaml leaves them alone. Empty without
  // --keep-defaults, and if one of them is not known.
  [[nodiscard]] std::vector<WrittenDefault> for_entry() const;

 private:
  [[nodiscard]] tempo::Setting value_of(std::string_view path) const;

  const ConfigMapUnderRule& config_map_;
  const tempo::Text* text_;
  tempo::EffectiveConfig config_;
};

}  // namespace tempo_admission::policy
