// Builds a `Setting` from a value in a file or a flag, which may contain variables.
#pragma once

#include <optional>
#include <span>
#include <string_view>
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/tempo/field.hpp"
#include "tempo_admission/tempo/setting.hpp"

namespace tempo_admission::tempo {

// The containers' environments show whether a value that contains a variable has changed.
using Containers = std::span<const TempoContainer>;

[[nodiscard]] Setting setting_from_value(const FieldValue& value, Containers containers);

// Returns an unknown setting if a variable replaces the field or an enclosing section, and nullopt
// otherwise.
[[nodiscard]] std::optional<Setting> setting_from_placeholders(std::span<const Field> placeholders,
                                                               std::string_view field,
                                                               Containers containers);

// `text` is the value of the field's flag.
[[nodiscard]] Setting setting_from_argument(std::string_view field, std::string_view text,
                                            Containers containers);

}  // namespace tempo_admission::tempo
