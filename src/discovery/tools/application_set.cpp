#include "discovery/tools/application_set.hpp"

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "discovery/text/object.hpp"
#include "discovery/text/trees.hpp"
#include "tempo_admission/base/blanks.hpp"
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::discovery {
namespace {

constexpr std::size_t max_set_elements = 200;

bool is_simple_scalar(const Member& member) {
  return member.value.kind == NodeKind::scalar &&
         !has_any_word(text_at(member.value, ""), {"\n", "{"});
}

// Replaces {{name}} and {{ .name }} with the element's fields. Other template actions are left in
// place, so their values remain unknown.
std::string substitute_element_fields(std::string_view text, const Value& element) {
  std::string filled;
  for (auto open = text.find("{{"); open != text.npos; open = text.find("{{")) {
    const auto close = text.find("}}", open);
    if (close == text.npos) break;
    const Value* value =
        find_member(element, without_blanks_around(text.substr(open + 2, close - open - 2), " ."));
    filled += value == nullptr ? std::string(text.substr(0, close + 2))
                               : std::string(text.substr(0, open)) + text_at(*value, "");
    text.remove_prefix(close + 2);
  }
  return filled.append(text);
}

void fill_template(Value& value, const Value& element) {
  if (auto* text = std::get_if<std::string>(&value.scalar);
      text != nullptr && has_template(*text)) {
    *text = substitute_element_fields(*text, element);
    value.source = {};
  }
  for (Value& item : value.items) fill_template(item, element);
  for (Member& member : value.members)
    if (member.key != "values") fill_template(member.value, element);
}

std::vector<const Value*> list_generator_elements(const Value& set) {
  std::vector<const Value*> elements;
  for (const Value& generator : items_at(set, "spec.generators")) {
    if (generator.members.size() != 1 || members_at(generator, "list").size() != 1) return {};
    for (const Value& element : items_at(generator, "list.elements")) {
      if (!std::ranges::all_of(element.members, is_simple_scalar) ||
          elements.size() == max_set_elements)
        return {};
      elements.push_back(&element);
    }
  }
  return elements;
}

}  // namespace

std::vector<Object> expand_application_set(const Object& set, Documents& documents) {
  if (set.kind != "ApplicationSet" || !has_any_path(*set.tree, {"spec.template.spec"})) return {};
  Value without_generators = *set.tree;
  std::erase_if(find_member(without_generators, "spec")->members,
                [](const Member& member) { return member.key == "generators"; });
  std::vector<Object> applications;
  for (const Value* element : list_generator_elements(*set.tree)) {
    Value filled = without_generators;
    fill_template(filled, *element);
    Object& application = applications.emplace_back(set);
    application.tree = &documents.keep_alive(std::move(filled));
    application.name = text_at_or(*application.tree, "spec.template.metadata.name", set.name);
    if (const auto place = documents.place(*element); place.file == set.origin.place.file)
      application.origin.place.line = place.line;
    application.is_application_set_element = true;
  }
  return applications;
}

}  // namespace tempo_admission::discovery
