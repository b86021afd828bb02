// The effective value of a Tempo setting with its origin, or the reason why the value is unknown.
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
inline constexpr const char* lifted_unreadable_value = "this program cannot read the value";

struct Setting {
  // `unset` means Go's zero value, which a tenant's entry gets for a field that it omits.
  enum class Origin : std::uint8_t { unset, builtin, file, flag, tenant };

  // `text` and `number` serve to detect whether a setting has changed. This also works for an
  // unknown value: its `text` includes whatever the value depends on, such as a variable.
  std::string text = {};     // Never print this, because it may contain a credential.
  std::int64_t number = 0;   // a retention in nanoseconds, or 1 for a boolean that is true
  std::string missing = {};  // why the value is unknown; empty if it is known

  Origin origin = Origin::unset;
  bool has_variable = false;     // The value is unknown because it contains a variable.
  bool is_declared = false;      // The pod spec names that variable in `env`.
  bool is_from_literal = false;  // A variable was expanded with a literal from the pod spec.
  // For a variable, this is the part of `text` that does not depend on the pod's `envFrom`.
  std::string text_without_env_from = {};
  // The decoded value, or the raw string if it contains a variable; nullopt for Go's zero value.
  std::optional<decltype(FieldValue::value)> value = {};
  std::string_view field = {};  // the path in tempo.yaml; empty for a tenant's entry
  std::string_view flag = {};   // the flag that sets the value, if any
  Position position = {};       // unknown if the file does not set it
  const Text* layer = nullptr;  // the file that sets the value, if the caller supplied it

  [[nodiscard]] bool is_known() const { return missing.empty(); }
  [[nodiscard]] bool is_lifted() const { return missing == lifted_unreadable_value; }
  [[nodiscard]] bool is_on() const { return is_known() && number != 0; }
  [[nodiscard]] bool may_be_on() const { return !is_known() || number != 0; }
  [[nodiscard]] bool is_same(const Setting& other) const {
    return number == other.number && text == other.text && is_known() == other.is_known();
  }
  // Returns the value if it is a string, with any variables unexpanded, and null otherwise.
  [[nodiscard]] const std::string* as_written() const {
    return value ? std::get_if<std::string>(&*value) : nullptr;
  }
};

}  // namespace tempo_admission::tempo
