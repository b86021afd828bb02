// What Tempo holds after it has read a tempo.yaml: the value of the file, a zero value where a null
// emptied a block, or the default. For rules about values. Borrows the document.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "tempo/config/decoded_config.hpp"
#include "tempo/schema/field_table.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/yaml/go_document.hpp"

namespace tempo_admission::tempo {

struct ConfigValue {
  enum class From : std::uint8_t {
    nowhere,        // the version has no such field
    default_value,  // see `text`
    zero,           // Go's zero value: a null emptied it, or a block around it
    file            // see `node`, which is not null
  } from = From::nowhere;
  yaml::GoNode node;      // of the file; for `zero` the null
  std::string_view text;  // the default, as YAML
  const FieldRow* row = nullptr;
};

class ConfigValues {
 public:
  ConfigValues(Version version, const std::vector<Stored>& stored, bool has_legacy_overrides);

  // By path: "storage.trace.blocklist_poll"; not inside lists and maps, which are values.
  [[nodiscard]] ConfigValue at(std::string_view path) const;
  // Of a map: every mapping that was decoded into it, the last one first. Merge keys can give
  // several.
  [[nodiscard]] std::vector<yaml::GoNode> parts_of(std::string_view path) const;
  // Of the field, else of the innermost block around it that the file has; unknown if there is
  // none.
  [[nodiscard]] Position place_for(std::string_view path) const;
  // The file names the field or something in it.
  [[nodiscard]] bool mentions(std::string_view path) const;
  [[nodiscard]] Version version() const { return version_; }
  [[nodiscard]] bool has_legacy_overrides() const { return has_legacy_overrides_; }

 private:
  struct Value {
    const FieldRow* row = nullptr;
    yaml::GoNode node;
    std::uint32_t order = 0;  // of storing
  };

  // The null that came last of those that empty this field; nullptr if none does.
  [[nodiscard]] const Value* null_of(const FieldRow& row) const;

  Version version_;
  std::vector<Value> values_;  // by row, the last of each field first; no nulls
  std::vector<Value> nulls_;   // in the order of storing
  bool has_legacy_overrides_;
};

}  // namespace tempo_admission::tempo
