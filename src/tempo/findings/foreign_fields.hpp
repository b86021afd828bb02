// Names that people write in a tenant and that belong elsewhere: limits of Loki and Mimir, settings
// of tempo.yaml, and fields from before the oldest known version. Knows nothing of Tempo's schema.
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

// The setting of the same component that has the name of the limit at this path; null if there is
// none.
[[nodiscard]] const ConfigSetting* config_setting_named_like(std::string_view limit);
// nullptr if the name is not a known Loki or Mimir limit. Points to static data.
[[nodiscard]] const ForeignField* find_foreign_field(std::string_view name);

struct RetiredField {
  std::string_view name;       // flat, as all names were then
  std::string_view unit;       // what the value counted; empty: not a number
  std::string_view removed;    // the first release without it
  std::string_view successor;  // the scoped path of the field that replaced it; empty: none
};

// Points to static data.
[[nodiscard]] std::span<const RetiredField> retired_fields();
// nullptr if no release had this name, or if a known version still has it.
[[nodiscard]] const RetiredField* find_retired_field(std::string_view name);

}  // namespace tempo_admission::tempo
