#include "tempo_admission/tempo/field.hpp"

#include <optional>
#include <string>

#include "tempo/findings/messages.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo/schema/schema.hpp"

namespace tempo_admission::tempo {
namespace {

yaml::GoNode only_value(const yaml::GoDocument& document) {
  const auto root = document.root();
  return root && root.size() == 1 ? root.entry(0).value : yaml::GoNode();
}

// A value read from a text of its own has no place in a file.
std::optional<FieldValue> read_as(const FieldSpec& spec, Part part,
                                  const yaml::GoDocument& document) {
  const auto node = only_value(document);
  if (!node || (node.kind() == yaml::NodeKind::scalar && node.is_null())) return std::nullopt;
  return part == Part::item ? read_entry(spec, node) : read_value(spec, node);
}

}  // namespace

Result<FieldValue> read_field_text(std::string_view scoped_path, std::string_view scalar) {
  const auto& schema = Schema::compiled_in();
  const auto* spec = schema.find(scoped_path);
  const Part part = spec != nullptr ? Part::whole : Part::item;  // an entry of a map
  if (spec == nullptr && !scoped_path.ends_with('.')) spec = schema.find_map_of(scoped_path);
  if (spec == nullptr) return failure("no known version of Tempo has this field");
  const std::string text = "value: " + std::string(scalar) + "\n";
  const auto document = yaml::read_as_go(text);
  if (auto value = read_as(*spec, part, document)) return *std::move(value);
  const std::string list = "value: [" + std::string(scalar) + "]\n";
  if (auto value = read_as(*spec, part, yaml::read_as_go(list))) return *std::move(value);
  const auto node = only_value(document);
  return failure(node ? wrong_type_message(*spec, part, node).message : "not a YAML value");
}

}  // namespace tempo_admission::tempo
