#include "tempo_admission/check/json_conversion.hpp"

#include <algorithm>
#include <cstdint>
#include <string>
#include <utility>
#include <variant>

#include "tempo_admission/base/json_writer.hpp"
#include "tempo_admission/base/utf8.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/yaml/scalar.hpp"

namespace tempo_admission::check {
namespace {

using Json = nlohmann::json;

tl::unexpected<Diagnostic> fault_at(Position position, std::string message) {
  return tl::unexpected(diagnostic(code::manifest_not_json, position, std::move(message)));
}

void add_json(JsonWriter& json, const yaml::Value& value) {
  if (value.kind == yaml::NodeKind::sequence) {
    json.begin_list();
    for (const yaml::Value& item : value.items) add_json(json, item);
    json.end_list();
  } else if (value.kind != yaml::NodeKind::scalar) {
    json.begin_object();
    for (const yaml::Member& member : value.members) add_json(json.key(member.key), member.value);
    json.end_object();
  } else if (const auto* const text = std::get_if<std::string>(&value.scalar)) {
    json.item(*text);
  } else if (const auto* const number = std::get_if<std::int64_t>(&value.scalar)) {
    json.raw(std::to_string(*number));
  } else if (const auto* const large = std::get_if<std::uint64_t>(&value.scalar)) {
    json.raw(std::to_string(*large));
  } else if (const auto* const real = std::get_if<double>(&value.scalar)) {
    json.raw(Json(*real).dump());
  } else if (const auto* const truth = std::get_if<bool>(&value.scalar)) {
    json.raw(*truth ? "true" : "false");
  } else {
    json.raw("null");
  }
}

yaml::Scalar scalar_of(const Json& json) {
  if (json.is_string()) return json.get<std::string>();
  if (json.is_boolean()) return json.get<bool>();
  if (json.is_number_unsigned() && json.get<std::uint64_t>() > INT64_MAX)
    return json.get<std::uint64_t>();
  if (json.is_number_integer()) return json.get<std::int64_t>();
  if (json.is_number()) return json.get<double>();
  return yaml::Null{};
}

Position position_of(std::string_view text, std::size_t offset) {
  const std::string_view before = text.substr(0, offset);
  const auto line_start = before.rfind('\n') + 1;  // 0 on the first line
  return {1 + static_cast<std::uint32_t>(std::ranges::count(before, '\n')),
          1 + code_points_in(before.substr(line_start))};
}

// The offset of the quote that closes the string; beyond the text if none does.
std::size_t end_of_json_string(std::string_view text, std::size_t quote) {
  std::size_t at = quote + 1;
  while (at < text.size() && text[at] != '"') at += text[at] == '\\' ? 2 : 1;
  return at;
}

// Counts brackets and commas outside of strings, whether or not the text is valid JSON.
Result<void, Diagnostic> check_json_limits(std::string_view text, yaml::ConversionLimits limits) {
  std::size_t depth = 0;
  std::size_t values = 0;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const char c = text[at];
    if (c == '"') at = end_of_json_string(text, at);
    if (c == '{' || c == '[') ++depth;
    if ((c == '}' || c == ']') && depth > 0) --depth;
    if (std::string_view(",:{[").find(c) != std::string_view::npos) ++values;
    if (depth > limits.max_depth + 1)  // a container at depth 0 may hold max_depth more
      return fault_at(position_of(text, at),
                      "nested more than " + std::to_string(limits.max_depth) + " levels deep");
    if (values > limits.max_values)
      return fault_at(position_of(text, at), "more than " + std::to_string(limits.max_values) +
                                                 " values, with aliases expanded");
  }
  return {};
}

}  // namespace

Result<yaml::Value, Diagnostic> value_of(const yaml::Node& node, yaml::ConversionLimits limits) {
  auto value = yaml::to_value(node, limits);
  if (!value) return fault_at(value.error().position, std::move(value.error().message));
  return value;
}

yaml::Value value_of(const nlohmann::json& json) {
  yaml::Value value{.members = {}};
  if (json.is_array()) {
    value.kind = yaml::NodeKind::sequence;
    for (const Json& item : json) value.items.push_back(value_of(item));
  } else if (json.is_object()) {
    value.kind = yaml::NodeKind::mapping;
    for (const auto& [key, member] : json.items())
      value.members.push_back({.key = key, .written = {}, .value = value_of(member)});
  } else {
    value.scalar = scalar_of(json);
  }
  return value;
}

std::string text_of(const yaml::Value& object, std::string_view key) {
  const auto* const member = find_member(object, key);
  const auto* const text = member ? std::get_if<std::string>(&member->scalar) : nullptr;
  return text ? *text : std::string();
}

std::string json_text(const yaml::Value& value) {
  TextBuffer text;
  JsonWriter json(text);
  add_json(json, value);
  return text.take();
}

Result<nlohmann::json, Diagnostic> parse_json(std::string_view text,
                                              yaml::ConversionLimits limits) {
  if (auto checked = check_json_limits(text, limits); !checked)
    return tl::unexpected(checked.error());
  Json parsed = Json::parse(text, nullptr, false);
  if (parsed.is_discarded()) return fault_at({}, "not valid JSON");
  return parsed;
}

}  // namespace tempo_admission::check
