// A value that takes effect in a Tempo, with its origin, or the reason why it is not known.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/tempo/field.hpp"
#include "tempo_admission/tempo/text.hpp"

namespace tempo_admission::tempo {

inline constexpr const char* unreadable_value = "Tempo cannot read the value";

struct Setting {
  // `unset` is Go's zero value, which a tenant's block has for a field that it omits.
  enum class Origin : std::uint8_t { unset, builtin, file, flag, tenant };

  // These two are for comparisons. If the value is not known, two settings still have the same
  // `text` only while they have the same value.
  std::string text = {};     // never shown: it may come from a credential
  std::int64_t number = 0;   // nanoseconds of a retention, or 1 for a switch that is on
  std::string missing = {};  // why the value is not known; empty if it is

  Origin origin = Origin::unset;
  bool has_variable = false;     // which is why it is not known
  bool is_from_literal = false;  // it has a variable, but the pod spells out its value
  // As Tempo holds it, or as it is written if it has a variable; nullopt for Go's zero value.
  std::optional<decltype(FieldValue::value)> value = {};
  std::string_view field = {};  // its path in tempo.yaml; empty in a tenant's block
  std::string_view flag = {};   // that sets it, and wins over the file
  Position position = {};       // unknown if the file does not set it
  const Text* layer = nullptr;  // the text that sets it, if the caller has named one

  [[nodiscard]] bool is_known() const { return missing.empty(); }
  [[nodiscard]] bool is_on() const { return is_known() && number != 0; }
  [[nodiscard]] bool may_be_on() const { return !is_known() || number != 0; }
  [[nodiscard]] bool is_same(const Setting& other) const {
    return number == other.number && text == other.text && is_known() == other.is_known();
  }
  // Null unless the value is a string, with or without variables.
  [[nodiscard]] const std::string* as_written() const {
    return value ? std::get_if<std::string>(&*value) : nullptr;
  }
};

}  // namespace tempo_admission::tempo
