// Settings that people paste into a tenant and that belong elsewhere: limits of Loki and Mimir, and
// settings of tempo.yaml. Knows nothing of Tempo's schema.
#pragma once

#include <span>
#include <string_view>

namespace tempo_admission::tempo {

struct ForeignField {
  std::string_view name;
  std::string_view product;  // "Loki", "Mimir", "Loki and Mimir"
  // The Tempo field of the same meaning; empty if none.
  std::string_view counterpart = {};
  // What its value is: the other product may count something else.
  std::string_view unit = {};
};

// A setting of the whole Tempo.
struct ConfigSetting {
  std::string_view section;  // of the tenant, where it is pasted; empty: the tenant itself
  std::string_view name;
  std::string_view path;  // in tempo.yaml
  std::string_view hint;  // what a tenant can have instead; may be empty
};

// Points to static data.
[[nodiscard]] std::span<const ForeignField> foreign_fields();
// nullptr if the name is not a known setting of tempo.yaml in this section. Points to static data.
[[nodiscard]] const ConfigSetting* find_config_setting(std::string_view section,
                                                       std::string_view name);
// nullptr if the name is not a known Loki or Mimir limit. Points to static data.
[[nodiscard]] const ForeignField* find_foreign_field(std::string_view name);

}  // namespace tempo_admission::tempo
