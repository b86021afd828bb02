#include "check/input/strings_only.hpp"

#include <optional>
#include <string>
#include <utility>
#include <variant>

#include "check/input/entry.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/check/json_conversion.hpp"
#include "tempo_admission/yaml/scalar_edit.hpp"

namespace tempo_admission::check {
namespace {

using yaml::Value;

bool is_structured(const Value& value) {
  return value.kind != yaml::NodeKind::scalar;
}

bool is_string_or_null(const Value& value) {
  return !is_structured(value) && (std::holds_alternative<std::string>(value.scalar) ||
                                   std::holds_alternative<yaml::Null>(value.scalar));
}

// The text to write in quotes if it is not the one in the file, as "true" for `yes`.
using Respelling = std::optional<std::string>;

Respelling respelling_of(const Value& value) {
  const auto* const truth = std::get_if<bool>(&value.scalar);
  if (truth == nullptr) return std::nullopt;
  return *truth ? "true" : "false";
}

// What is wrong with the value of `key`, and how to write it.
Diagnostic fault_of(const std::string& path, const std::string& key, const Value& value,
                    const Respelling& respelling) {
  Diagnostic fault =
      diagnostic(code::manifest_not_a_string, {},
                 path + " is not a string: the API server refuses the object", {}, path);
  if (is_structured(value))
    fault.hint = "write '" + key + ": |' and indent the text below it";
  else if (respelling)
    fault.hint = "write \"" + *respelling + "\", in quotes";
  else
    fault.hint = "put the value in quotes";  // a number may be a password
  return fault;
}

// The "|" that was forgotten after a key whose text follows on the next lines.
std::optional<Edit> add_block_sign(const yaml::Entry& entry, const LineIndex& lines) {
  const auto key = entry.key.written_at();
  const auto text = entry.value.position();
  if (text.line <= key.line || text.column <= key.column) return std::nullopt;
  const auto end = lines.end_of_line(key.line);
  if (!lines.line(key.line).ends_with(':')) return std::nullopt;
  return Edit{end, end, " |"};
}

std::optional<Edit> edit_of(const yaml::Entry& entry, const Value& value,
                            const Respelling& respelling, const LineIndex& lines) {
  if (!entry.value || entry.value.is_alias()) return std::nullopt;
  if (is_structured(value)) return add_block_sign(entry, lines);
  const std::string written(entry.value.text());
  const auto meant = respelling.value_or(written);
  auto edit = yaml::replace_scalar(lines, entry.value.position(), {written, '"' + meant + '"'});
  if (edit) edit->may_have_secrets = !respelling;  // a number may be a password
  return edit;
}

// Of a member of the map that is `map_node` in the file.
void make_string(yaml::Member& member, const Respelling& respelling, const yaml::Node& map_node,
                 const std::string& path, const LineIndex& lines, std::vector<Diagnostic>& faults) {
  Value& value = member.value;
  const auto entry = find_entry(map_node, member.key);
  std::string text;
  if (!is_structured(value))
    text = entry.value ? std::string(entry.value.text()) : json_text(value);
  auto fault = fault_of(path, member.key, value, respelling);
  if (entry.key) fault.position = entry.key.written_at();
  if (auto edit = edit_of(entry, value, respelling, lines)) fault.edits.push_back(*std::move(edit));
  faults.push_back(std::move(fault));
  value = {.scalar = std::move(text), .members = {}};
}

// Of the map `name` in `parent`, which is `node` in the file.
void make_strings_in(Value& parent, const yaml::Node& node, const char* name,
                     const std::string& path, const LineIndex& lines,
                     std::vector<Diagnostic>& faults) {
  Value* const map = find_member(parent, name);
  if (map == nullptr) return;
  const auto map_node = find_value(node, name);
  for (yaml::Member& member : map->members)
    if (!is_string_or_null(member.value))
      make_string(member, respelling_of(member.value), map_node, path + '[' + member.key + ']',
                  lines, faults);
}

// A name such as `y` is meant as written. One that is a map is an unrendered placeholder, such as
// {{ name }}, and is left alone.
void make_strings_in_metadata(Value& metadata, const yaml::Node& node, const LineIndex& lines,
                              std::vector<Diagnostic>& faults) {
  for (yaml::Member& member : metadata.members)
    if (is_one_of(member.key, {"name", "namespace"}) && !is_structured(member.value) &&
        !is_string_or_null(member.value))
      make_string(member, std::nullopt, node, "metadata." + member.key, lines, faults);
  for (const char* const name : {"labels", "annotations"})
    make_strings_in(metadata, node, name, std::string("metadata.") + name, lines, faults);
}

}  // namespace

std::vector<Diagnostic> make_strings(Value& object, const yaml::Node& node,
                                     const LineIndex& lines) {
  const std::string kind = text_of(object, "kind");
  if (kind != "ConfigMap" && kind != "Secret" && kind != "Service") return {};
  std::vector<Diagnostic> faults;
  if (Value* const metadata = find_member(object, "metadata"))
    make_strings_in_metadata(*metadata, find_value(node, "metadata"), lines, faults);
  const char* const data = kind == "Secret" ? "stringData" : "data";
  if (kind != "Service") make_strings_in(object, node, data, data, lines, faults);
  return faults;
}

}  // namespace tempo_admission::check
