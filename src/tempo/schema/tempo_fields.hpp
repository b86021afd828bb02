// The fields of tempo.yaml, for every known version. Constant data, from tempo_fields.inc.
#pragma once

#include <string_view>

#include "tempo/schema/field_table.hpp"
#include "tempo/schema/schema.hpp"

namespace tempo_admission::tempo {

[[nodiscard]] const FieldTable& config_fields();
// config_fields().find(), by an index that the first call makes.
[[nodiscard]] const FieldRow* find_config_field(std::string_view path, Version version);
// The whole file, and the block of overrides in the flat form of Tempo 1.x and 2.x.
[[nodiscard]] const GoType& config_type();
[[nodiscard]] const GoType& legacy_overrides_type();
// The nearest of the types that messages and policies know.
[[nodiscard]] FieldType field_type(const GoType& type);

// The limits of tenants that no file lists.
inline constexpr std::string_view defaults_block = "overrides.defaults";
inline constexpr std::string_view defaults_prefix = "overrides.defaults.";
inline constexpr std::string_view legacy_overrides = "<legacy>";  // beside the block's other fields

}  // namespace tempo_admission::tempo
