// Names that a tenant's fields had in Tempo before the oldest known version, and why
// they are gone. Knows nothing of messages.
#pragma once

#include <span>
#include <string_view>

namespace tempo_admission::tempo {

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
