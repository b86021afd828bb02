// Writes a tenant's fields as YAML in the scoped format.
#include <cstdint>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "tempo/schema/field_value.hpp"
#include "tempo/schema/schema.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/tempo/overrides.hpp"

namespace tempo_admission::tempo {
namespace {

// The spec of a field, or of the map that the field is an entry of.
const FieldSpec* spec_of(std::string_view path) {
  const auto& schema = Schema::compiled_in();
  if (const auto* spec = schema.find(path)) return spec;
  return schema.find_map_of(path);
}

std::string list_text(const FieldSpec& spec, const std::vector<std::string>& items) {
  std::string text;
  for (const auto& item : items) {
    if (!text.empty()) text += ", ";
    text += spec.type == FieldType::strings ? quoted_if_needed(item) : item;
  }
  return "[" + text + "]";
}

std::string value_text(const FieldSpec& spec, const FieldValue& value) {
  if (value.secret) return "\"\"  # fill in";
  if (const auto* items = std::get_if<std::vector<std::string>>(&value.value))
    return is_map(spec.type) ? "{}" : list_text(spec, *items);
  if (std::holds_alternative<std::string>(value.value))
    return quoted_if_needed(std::get<std::string>(value.value));
  return value.text;
}

// Writes "key: value" lines, and a "key:" line for each section that a path enters.
class ScopedFormWriter {
 public:
  void write(const FieldSpec& spec, const Field& field) {
    auto sections = names_in_path(spec.path);
    auto last = sections.back();
    sections.pop_back();
    std::string key(last);
    if (is_map(spec.type) && field.path.size() > spec.path.size()) {
      sections.push_back(last);
      key = quoted_if_needed(std::string_view(field.path).substr(spec.path.size() + 1));
    }
    enter(sections);
    line(sections.size(), key + ": " + value_text(spec, field.value));
  }

  std::string text = "";

  void line(std::size_t depth, const std::string& content) {
    text += std::string(2 * (depth + 1), ' ') + content + "\n";
  }

 private:
  void enter(const std::vector<std::string_view>& sections) {
    std::size_t shared = 0;
    while (shared < sections.size() && shared < open_.size() && sections[shared] == open_[shared])
      ++shared;
    for (std::size_t i = shared; i < sections.size(); ++i) line(i, std::string(sections[i]) + ":");
    open_ = sections;
  }

  std::vector<std::string_view> open_;
};

}  // namespace

std::string scoped_form(const Tenant& tenant) {
  ScopedFormWriter writer;
  for (const auto& field : tenant.fields) {
    const auto* spec = spec_of(field.path);
    const auto* keys = std::get_if<std::vector<std::string>>(&field.value.value);
    // A map with entries is written through its entries.
    const bool map = spec != nullptr && is_map(spec->type) && keys != nullptr && !keys->empty();
    if (spec != nullptr && !map) writer.write(*spec, field);
  }
  const auto key = quoted_if_needed(tenant.name) + ":";
  return writer.text.empty() ? key + " {}\n" : key + "\n" + writer.text;
}

}  // namespace tempo_admission::tempo
