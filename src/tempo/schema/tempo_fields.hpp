// The fields of tempo.yaml and of the overrides file, for every known version. Constant data, from
// tempo_fields.inc.
#pragma once

#include <cstdint>
#include <string_view>

#include "tempo/schema/field_table.hpp"
#include "tempo/schema/schema.hpp"

namespace tempo_admission::tempo {

[[nodiscard]] const FieldTable& config_fields();
// config_fields().find(), by an index that the first call makes.
[[nodiscard]] const FieldRow* find_config_field(std::string_view path, Version version);

// One field, `overrides`: a map of tenants, with the keys of both formats below it. The types are
// those of config_fields().
[[nodiscard]] const FieldTable& overrides_fields();

// What a row of overrides_fields() is to a tenant.
struct TenantKey {
  enum class In : std::uint8_t { scoped, flat, both };
  std::string_view path;  // of the scoped field that it sets; list items as "[]"
  In format = In::both;
};
[[nodiscard]] const TenantKey& tenant_key_of(const FieldRow& row);

// The keys of a tenant without those that only the flat format has.
[[nodiscard]] Fields scoped_tenant_fields();

// The nearest of the types that messages and policies know.
[[nodiscard]] FieldType field_type(const GoType& type);

// The limits of tenants that no file lists.
inline constexpr std::string_view defaults_block = "overrides.defaults";
inline constexpr std::string_view defaults_prefix = "overrides.defaults.";
inline constexpr std::string_view legacy_overrides = "<legacy>";  // beside the block's other fields

}  // namespace tempo_admission::tempo
