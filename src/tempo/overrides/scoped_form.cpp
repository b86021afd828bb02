// Writes a tenant's fields as YAML in the scoped format.
#include <algorithm>
#include <string>
#include <string_view>
#include <utility>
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

using Sections = std::vector<std::string_view>;

// A "key: value" line, after a "key:" line for each section that is not `open` yet.
std::string lines_of(const FieldSpec& spec, const Field& field, Sections& open) {
  auto sections = names_in_path(spec.path);
  const bool is_entry = field.path.size() > spec.path.size();  // of a map
  const auto key = is_entry ? quoted_if_needed(field.path.substr(spec.path.size() + 1))
                            : std::string(sections.back());
  if (!is_entry) sections.pop_back();
  const auto indent = [](std::size_t depth) { return std::string(2 * (depth + 1), ' '); };
  const auto shared = std::ranges::mismatch(sections, open).in1 - sections.begin();
  std::string text;
  for (auto depth = static_cast<std::size_t>(shared); depth < sections.size(); ++depth)
    text += indent(depth) + std::string(sections[depth]) + ":\n";
  open = std::move(sections);
  return text + indent(open.size()) + key + ": " + value_text(spec, field.value) + "\n";
}

}  // namespace

std::string scoped_form(const Tenant& tenant) {
  std::string text;
  Sections open;
  for (const auto& field : tenant.fields) {
    const auto* spec = spec_of(field.path);
    const auto* keys = std::get_if<std::vector<std::string>>(&field.value.value);
    // A map with entries is written through its entries.
    const bool map = spec != nullptr && is_map(spec->type) && keys != nullptr && !keys->empty();
    if (spec != nullptr && !map) text += lines_of(*spec, field, open);
  }
  const auto key = quoted_if_needed(tenant.name) + ":";
  return text.empty() ? key + " {}\n" : key + "\n" + text;
}

}  // namespace tempo_admission::tempo
