// Builds a `Setting` from a value in a file or a flag, which may contain variables.
#pragma once

#include <optional>
#include <span>
#include <string_view>
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/tempo/field.hpp"
#include "tempo_admission/tempo/setting.hpp"

namespace tempo_admission::tempo {

// The functions below take the containers to read their environment variables. A `Setting` that
// uses a variable then changes whenever the variable's value does.
using Containers = std::span<const TempoContainer>;

[[nodiscard]] Setting setting_from_value(const FieldValue& value, Containers containers);

// If a ${VARIABLE} stands in place of the field or of an enclosing section, returns a `Setting`
// whose value is unknown. Otherwise returns nullopt.
[[nodiscard]] std::optional<Setting> unknown_setting_if_variable_covers_field(
    std::span<const Field> placeholders, std::string_view field, Containers containers);

// Returns the setting that a command-line flag gives `field`. `text` is the flag's value.
[[nodiscard]] Setting setting_from_argument(std::string_view field, std::string_view text,
                                            Containers containers);

}  // namespace tempo_admission::tempo
