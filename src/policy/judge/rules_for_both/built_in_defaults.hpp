// Provides Tempo's own defaults, which --keep-defaults writes into an entry that has no rate.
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

// Holds a limit as --keep-defaults writes it into an entry.
struct WrittenDefault {
  std::string_view path;
  std::string_view flat_name;
  std::string text;
};

// Looks up the defaults for one tempo.yaml, and borrows its arguments. `text` is null if that file
// is in the reviewed object.
class BuiltInDefaults {
 public:
  BuiltInDefaults(const ConfigMapUnderRule& config_map, const ReadConfig& config,
                  const tempo::Text* text = nullptr);

  // Returns Tempo's own rate, burst and caps, as far as tempo.yaml does not set them. Returns
  // nothing without --keep-defaults, or if one of them is not known.
  [[nodiscard]] std::vector<WrittenDefault> for_entry() const;

 private:
  [[nodiscard]] tempo::Setting value_of(std::string_view path) const;

  const ConfigMapUnderRule& config_map_;
  const tempo::Text* text_;
  tempo::EffectiveConfig config_;
};

}  // namespace tempo_admission::policy
