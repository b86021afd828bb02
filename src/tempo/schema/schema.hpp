// The fields of a tenant as rules, hints and policies see them: an index over overrides_fields().
// Knows nothing of files or values. Immutable: any thread may use it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <unordered_set>
#include <vector>

#include "tempo/schema/field_table.hpp"
#include "tempo_admission/tempo/field.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::tempo {

// The two ways to write a tenant: in sections, or with the flat names of Tempo 1.x and 2.x.
enum class Format : std::uint8_t { scoped, legacy };

enum class FieldType : std::uint8_t {
  section,   // a mapping with its own fields
  sections,  // a list of such mappings
  string,
  int_,
  uint32,
  uint64,
  float_,
  bool_,
  go_duration,
  prometheus_duration,
  strings,
  floats,
  flags,    // a map to bool
  texts,    // a map to string
  secrets,  // a map to string whose values must never be shown
  any
};

[[nodiscard]] constexpr bool is_map(FieldType type) {
  return type == FieldType::flags || type == FieldType::texts || type == FieldType::secrets;
}

[[nodiscard]] constexpr bool is_integer(FieldType type) {
  return type == FieldType::int_ || type == FieldType::uint32 || type == FieldType::uint64;
}

// One field. Views point into the table.
struct FieldSpec {
  std::string_view name;         // the last part of its path in its format
  std::string_view path;         // scoped, without the tenant; list items as "[]"
  std::string_view legacy_path;  // in the legacy format; empty if both formats share the name
  FieldType type = FieldType::section;
  FieldValue::Unit unit = FieldValue::Unit::none;
  VersionSet versions = VersionSet::all();
  std::uint16_t order = 0;  // in the table
  bool is_flat = false;     // only the legacy format has this name
  // Messages may repeat any text in this field: names of processors, labels, attributes. Of
  // other fields they repeat plain values only (is_plain_value()).
  bool has_safe_text = false;
  std::vector<FieldSpec> children;  // by name

  [[nodiscard]] bool known_to(Version version) const { return versions.contains(version); }
  // The child with this name, in any version; nullptr if there is none.
  [[nodiscard]] const FieldSpec* child(std::string_view child_name) const;
};

class Schema {
 public:
  // The compiled-in table. Valid for the life of the program.
  [[nodiscard]] static const Schema& compiled_in();

  [[nodiscard]] const FieldSpec& scoped() const { return scoped_; }
  [[nodiscard]] const FieldSpec& legacy() const { return legacy_; }
  // The rows of the table in its order, in the scoped format.
  [[nodiscard]] const std::vector<const FieldSpec*>& rows() const { return rows_; }
  // True if any field of any version and format has this name; quickly rejects unknown names.
  [[nodiscard]] bool has_name(std::string_view name) const { return names_.contains(name); }
  // All of them, in no order.
  [[nodiscard]] const std::unordered_set<std::string_view>& names() const { return names_; }
  // By scoped path without list marks ("ingestion.rate_limit_bytes"), including sections; nullptr
  // if unknown.
  [[nodiscard]] const FieldSpec* find(std::string_view scoped_path) const;
  // The map that has an entry at this path; nullptr if there is none.
  [[nodiscard]] const FieldSpec* find_map_of(std::string_view entry_path) const;
  // Of a row of overrides_fields(); scoped() for `overrides` itself, nullptr for the inline map.
  [[nodiscard]] const FieldSpec* of(const FieldRow& row) const {
    return by_row_[static_cast<std::size_t>(&row - &tenants_)];
  }

 private:
  Schema();
  void index(const FieldRow& row, const FieldSpec& spec);

  const FieldRow& tenants_;
  std::vector<const FieldSpec*> by_row_;
  FieldSpec scoped_;
  FieldSpec legacy_;
  std::vector<const FieldSpec*> rows_;
  std::unordered_set<std::string_view> names_;
};

}  // namespace tempo_admission::tempo
