#include "tempo/schema/field_value.hpp"

#include <algorithm>
#include <cctype>
#include <map>
#include <utility>

#include "tempo/values/values.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/go_duration.hpp"
#include "tempo_admission/base/utf8.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::tempo {
namespace {

using yaml::GoNode;
using yaml::NodeKind;

template <class Value>
std::optional<FieldValue> made(const FieldSpec& spec, GoNode node, Value&& value,
                               std::string text) {
  std::optional<FieldValue> made(std::in_place);
  made->value = std::forward<Value>(value);
  made->unit = spec.unit;
  made->text = std::move(text);
  made->position = position_of(node);
  return made;
}

std::optional<FieldValue> read_bool(const FieldSpec& spec, GoNode node) {
  const auto scalar = node.value();
  const auto* flag = std::get_if<bool>(&scalar);
  if (flag == nullptr) return std::nullopt;
  return made(spec, node, *flag, *flag ? "true" : "false");
}

template <class Number>
std::optional<FieldValue> made_of(const FieldSpec& spec, GoNode node,
                                  std::optional<Number> number) {
  if (!number) return std::nullopt;
  if constexpr (std::is_integral_v<Number>)
    return made(spec, node, *number, std::to_string(*number));
  return made(spec, node, *number, number_text(static_cast<double>(*number)));
}

// A bare number is nanoseconds; a string uses Go's grammar.
std::optional<FieldValue> read_go_duration(const FieldSpec& spec, GoNode node) {
  const auto scalar = node.value();
  const auto* text = std::get_if<std::string>(&scalar);
  const auto nanoseconds = text != nullptr ? parse_go_duration(*text) : go_int(scalar);
  if (!nanoseconds) return std::nullopt;
  return made(spec, node, *nanoseconds,
              text != nullptr && *nanoseconds != 0 ? *text : duration_text(*nanoseconds));
}

std::optional<FieldValue> read_model_duration(const FieldSpec& spec, GoNode node) {
  const auto nanoseconds = parse_prometheus_duration(node.as_string());
  if (!nanoseconds) return std::nullopt;
  return made(spec, node, *nanoseconds,
              *nanoseconds != 0 ? std::string(node.as_string()) : duration_text(0));
}

std::optional<FieldValue> read_scalar(const FieldSpec& spec, GoNode node) {
  switch (spec.type) {
    case FieldType::int_:
      if (const auto digits = node.decimal())
        return made(spec, node, *digits, std::string(node.as_string()));
      return made_of(spec, node, go_int(node.value()));
    case FieldType::uint32:
      return made_of(spec, node, go_uint(node.value(), UINT32_MAX));
    case FieldType::uint64:
      return made_of(spec, node, go_uint(node.value()));
    case FieldType::float_:
      return made_of(spec, node, go_float(node.value()));
    case FieldType::bool_:
      return read_bool(spec, node);
    case FieldType::go_duration:
      return read_go_duration(spec, node);
    case FieldType::prometheus_duration:
      return read_model_duration(spec, node);
    case FieldType::string:
      return made(spec, node, std::string(node.as_string()), std::string(node.as_string()));
    default:
      return std::nullopt;
  }
}

std::optional<FieldValue> read_list(const FieldSpec& spec, GoNode node) {
  std::vector<std::string> items;
  std::string text;
  for (std::size_t i = 0; i < node.size(); ++i) {
    const auto item = node.item(i);
    if (item.kind() != NodeKind::scalar) return std::nullopt;
    const bool is_float = spec.type == FieldType::floats;
    const auto number =
        is_float && !item.is_null() ? go_float(item.value()) : 0.0;  // null is Go's zero
    if (!number) return std::nullopt;
    items.push_back(is_float ? number_text(*number) : std::string(item.as_string()));
    if (i != 0) text += ",";
    text += items.back();
  }
  return made(spec, node, std::move(items), std::move(text));
}

// Deeper than any field that Tempo reads; deeper values are shown as "...".
constexpr std::size_t max_flow_depth = 16;

bool is_plain_character(char c) {
  return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '.' || c == '_' || c == '-' ||
         c == '/';
}

// Words that some YAML readers take for a bool or null.
bool is_reserved(std::string_view text) {
  return is_one_of(lower_case(text), {"y", "n", "yes", "no", "on", "off", "true", "false", "null"});
}

// Characters that end a line inside quotes, that YAML does not allow literally, or that are
// invisible.
bool needs_escape(std::uint32_t point) {
  return point < 0x20 || (point >= 0x7f && point < 0xa0) || point == 0x2028 || point == 0x2029 ||
         point == 0xfeff || point == 0xfffe || point == 0xffff;
}

void append_escaped(std::string& text, const CodePoint& point, std::string_view written) {
  constexpr std::string_view digits = "0123456789abcdef";
  const char first = written.front();
  if (first == '"' || first == '\\') text += '\\';
  if (first == '\n' || first == '\t') {
    text += first == '\n' ? "\\n" : "\\t";
  } else if (!point.valid || !needs_escape(point.value)) {
    for (const char byte : written) text += byte;
  } else {
    text += point.value < 0x100 ? "\\x" : "\\u";
    for (auto shift = point.value < 0x100 ? 8U : 16U; shift > 0; shift -= 4)
      text += digits[(point.value >> (shift - 4U)) & 15U];
  }
}

std::string flow_at(GoNode node, std::size_t depth) {
  if (node.kind() == NodeKind::scalar) {
    const auto text = has_env_reference(node) ? node.as_string() : node.text();
    const bool resolved = node.is_plain() && !std::holds_alternative<std::string>(node.value());
    return resolved ? std::string(text) : quoted_if_needed(text);
  }
  if (depth == 0) return "...";
  const bool is_mapping = node.kind() == NodeKind::mapping;
  std::string text;
  for (std::size_t i = 0; i < node.size(); ++i) {
    if (i != 0) text += ", ";
    if (is_mapping) text += flow_at(node.entry(i).key, depth - 1) + ": ";
    text += flow_at(is_mapping ? node.entry(i).value : node.item(i), depth - 1);
  }
  return is_mapping ? "{" + text + "}" : "[" + text + "]";
}

std::string block_text(const FieldSpec& spec, GoNode node);

std::string text_in_block(const FieldSpec& spec, GoNode node) {
  if (spec.type != FieldType::sections || node.kind() != NodeKind::sequence)
    return block_text(spec, node);
  std::string text;
  for (std::size_t i = 0; i < node.size(); ++i)
    text += (i == 0 ? "" : ", ") + block_text(spec, node.item(i));
  return "[" + text + "]";
}

// Null sets nothing; a field that Tempo does not know is an error of its own.
std::string block_text(const FieldSpec& spec, GoNode node) {
  if (spec.children.empty() || node.kind() != NodeKind::mapping) return flow_text(node);
  std::map<std::pair<std::uint16_t, std::string_view>, std::string> fields;  // in the table's order
  for (const auto& entry : entries_of(node)) {
    const auto* child = spec.child(entry.key.as_string());
    const bool is_null = entry.value.kind() == NodeKind::scalar && entry.value.is_null();
    if (child != nullptr && !is_null)
      fields.try_emplace({child->order, child->name}, text_in_block(*child, entry.value));
  }
  std::string text;
  for (const auto& [place, value] : fields)
    text += (text.empty() ? "" : ", ") + std::string(place.second) + ": " + value;
  return "{" + text + "}";
}

}  // namespace

bool has_env_reference(GoNode node) {
  return node.is_marked();
}

bool has_open_item(GoNode list) {
  for (std::size_t i = 0; list.kind() == NodeKind::sequence && i < list.size(); ++i)
    if (has_env_reference(list.item(i))) return true;
  return false;
}

bool has_env_syntax(GoNode node) {
  return node && node.kind() == NodeKind::scalar &&
         node.as_string().find("${") != std::string_view::npos;
}

bool may_show(const FieldSpec& spec, GoNode value) {
  constexpr std::size_t max_shown_fields = 8;
  if (value.kind() == NodeKind::mapping && spec.type == FieldType::section) {
    bool is_safe = value.size() <= max_shown_fields;
    for (std::size_t i = 0; is_safe && i < value.size(); ++i) {
      const auto* child = spec.child(value.entry(i).key.as_string());
      is_safe = child != nullptr && may_show(*child, value.entry(i).value);
    }
    return is_safe;
  }
  if (value.kind() != NodeKind::scalar) return spec.has_safe_text;
  return is_plain_value(value.text()) || (spec.has_safe_text && !looks_like_secret(value.text()));
}

Position position_of(GoNode node) {
  return node.source().written_at();
}

// Anything but mappings behind "<<" was refused when the file was read.
std::vector<yaml::GoEntry> entries_of(GoNode mapping, std::span<const GoNode> before) {
  std::vector<yaml::GoEntry> entries;
  entries.reserve(mapping.size());
  std::vector<GoNode> merged(before.begin(), before.end());  // still to come, the next one last
  while (true) {
    const std::size_t size = mapping.kind() == NodeKind::mapping ? mapping.size() : 0;
    for (std::size_t i = 0; i < size; ++i) {
      const auto entry = mapping.entry(i);
      if (!entry.key.is_merge_key())
        entries.push_back(entry);
      else if (entry.value.kind() != NodeKind::sequence)
        merged.push_back(entry.value);
      else
        for (std::size_t k = entry.value.size(); k-- > 0;) merged.push_back(entry.value.item(k));
    }
    if (merged.empty()) return entries;
    mapping = merged.back();
    merged.pop_back();
  }
}

std::optional<FieldValue> read_value(const FieldSpec& spec, GoNode node) {
  if (spec.type == FieldType::strings || spec.type == FieldType::floats)
    return node.kind() == NodeKind::sequence ? read_list(spec, node) : std::nullopt;
  return node.kind() == NodeKind::scalar ? read_scalar(spec, node) : std::nullopt;
}

std::optional<FieldValue> read_entry(const FieldSpec& spec, GoNode node) {
  if (node.kind() != NodeKind::scalar) return std::nullopt;
  if (spec.type == FieldType::flags)
    return node.is_null() ? made(spec, node, false, "false") : read_bool(spec, node);
  auto entry = made(spec, node, std::string(node.as_string()), std::string(node.as_string()));
  entry->secret = spec.type == FieldType::secrets;
  if (entry->secret) entry->text = "<redacted>";
  return entry;
}

std::string quoted_if_needed(std::string_view text) {
  const bool plain = !text.empty() && is_letter(text.front()) &&
                     std::all_of(text.begin(), text.end(), is_plain_character) &&
                     !is_reserved(text);
  if (plain) return std::string(text);
  std::string quoted = "\"";
  for (auto rest = text; !rest.empty();) {
    const auto point = first_code_point(rest);
    append_escaped(quoted, point, rest.substr(0, point.length));
    rest.remove_prefix(point.length);
  }
  return quoted + "\"";
}

std::string flow_text(GoNode node) {
  return flow_at(node, max_flow_depth);
}

FieldValue list_value(std::vector<std::string> items, Position position) {
  FieldValue list;
  list.position = position;
  for (const auto& item : items) {
    if (!list.text.empty()) list.text += ",";
    list.text += item;
  }
  list.value = std::move(items);
  return list;
}

FieldValue blocks_value(const FieldSpec& spec, GoNode list) {
  std::vector<std::string> items;
  for (std::size_t i = 0; i < list.size(); ++i) items.push_back(block_text(spec, list.item(i)));
  return list_value(std::move(items), position_of(list));
}

}  // namespace tempo_admission::tempo
