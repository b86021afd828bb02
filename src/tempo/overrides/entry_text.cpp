#include "tempo_admission/tempo/entry_text.hpp"

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "tempo/schema/field_value.hpp"
#include "tempo/schema/schema.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/tempo/field.hpp"
#include "tempo_admission/tempo/secret.hpp"
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::tempo {
namespace {

// Builds a mapping in flow style. The values of one section must be added one after the other.
class FlowMapping {
 public:
  void add(std::string_view path, const std::string& value) {
    std::vector<std::string_view> sections = names_in_path(path);
    const std::string_view key = sections.back();
    sections.pop_back();
    const auto [first_new, first_closed] = std::ranges::mismatch(sections, open_sections_);
    text_.append(static_cast<std::string::size_type>(open_sections_.end() - first_closed), '}');
    if (!text_.empty()) text_ += ", ";
    for (auto section = first_new; section != sections.end(); ++section)
      text_.append(*section).append(": {");
    text_.append(key).append(": ").append(value);
    open_sections_ = sections;
  }

  [[nodiscard]] std::string text() const {
    return '{' + text_ + std::string(open_sections_.size() + 1, '}');
  }

 private:
  std::string text_;
  std::vector<std::string_view> open_sections_;
};

}  // namespace

std::string_view path_in_entry(std::string_view path, EntryFormat format) {
  const FieldSpec* spec = Schema::compiled_in().find(path);
  const bool is_renamed =
      format == EntryFormat::flat && spec != nullptr && !spec->legacy_path.empty();
  return is_renamed ? spec->legacy_path : path;
}

std::optional<std::string> printable_value(const Field& field) {
  const FieldSpec* spec = Schema::compiled_in().find(field.path);
  const FieldValue& value = field.value;
  if (spec == nullptr || value.has_placeholder || is_map(spec->type)) return std::nullopt;
  // In tempo.yaml, every list is marked as secret, so the items decide.
  if (const auto* items = std::get_if<std::vector<std::string>>(&value.value)) {
    if (spec->type != FieldType::floats && !std::ranges::all_of(*items, is_tempo_word))
      return std::nullopt;
    return '[' + joined(*items) + ']';
  }
  if (value.secret) return std::nullopt;
  const auto* text = std::get_if<std::string>(&value.value);
  if (text == nullptr) return value.text;
  return is_tempo_word(*text) ? std::optional(quoted_if_needed(*text)) : std::nullopt;
}

std::optional<std::string> printable_entry(const Tenant& tenant, EntryFormat format) {
  std::map<std::uint16_t, const Field*> in_schema_order;
  for (const Field& field : tenant.fields) {
    if (!printable_value(field)) return std::nullopt;
    in_schema_order[Schema::compiled_in().find(field.path)->order] = &field;
  }
  FlowMapping mapping;
  for (const auto& [order, field] : in_schema_order)
    mapping.add(path_in_entry(field->path, format), printable_value(*field).value_or(""));
  return quoted_if_needed(tenant.name) + ": " + mapping.text();
}

}  // namespace tempo_admission::tempo
