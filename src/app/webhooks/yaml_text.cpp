#include "app/webhooks/configuration.hpp"

#include <algorithm>
#include <string_view>

#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/words.hpp"

namespace tempo_admission::app {
namespace {

using OrderedJson = nlohmann::ordered_json;

// Words that YAML 1.1 reads as booleans or null, in any case.
bool is_reserved(std::string_view text) {
  return is_one_of(lower_case(text), {"true", "false", "null", "yes", "no", "on", "off", "y", "n"});
}

bool is_plain(std::string_view text) {
  if (text.empty() || is_reserved(text)) return false;
  if (!is_letter(text.front()) && text.front() != '/') return false;
  return std::ranges::all_of(text, [](char c) {
    return is_letter_or_digit(c) || c == '.' || c == '-' || c == '/' || c == '_';
  });
}

std::string scalar(const OrderedJson& value) {
  if (value.is_string() && is_plain(value.get_ref<const std::string&>()))
    return value.get<std::string>();
  return value.dump();
}

bool is_block_text(const OrderedJson& value) {
  if (!value.is_string()) return false;
  const auto& text = value.get_ref<const std::string&>();
  const bool has_lines = text.find('\n') != text.npos && text.front() != ' ' && text.back() != '\n';
  return has_lines &&
         std::ranges::all_of(text, [](char c) { return c == '\n' || (c >= ' ' && c <= '~'); });
}

std::string block_text(std::string text, const std::string& indent) {
  for (auto at = text.find('\n'); at != text.npos; at = text.find('\n', at + 1))
    text.insert(at + 1, indent);
  return "|-\n" + indent + text;
}

std::string flow_list(const OrderedJson& list) {
  std::string text;
  for (const auto& item : list) text += (text.empty() ? "" : ", ") + scalar(item);
  return "[" + text + "]";
}

void append_object(std::string& text, const OrderedJson& object, const std::string& indent);

void append_value(std::string& text, const OrderedJson& value, const std::string& indent) {
  const bool has_objects = value.is_array() && !value.empty() && value.front().is_object();
  if (has_objects) {
    text += '\n';
    for (const auto& item : value) {
      const auto start = text.size();
      append_object(text, item, indent + "  ");
      text[start + indent.size()] = '-';
    }
  } else if (value.is_object() && !value.empty()) {
    text += '\n';
    append_object(text, value, indent + "  ");
  } else if (value.is_array()) {
    text += ' ' + flow_list(value) + '\n';
  } else if (is_block_text(value)) {
    text += ' ' + block_text(value.get<std::string>(), indent + "  ") + '\n';
  } else {
    text += ' ' + scalar(value) + '\n';
  }
}

void append_object(std::string& text, const OrderedJson& object, const std::string& indent) {
  for (const auto& [key, value] : object.items()) {
    text += indent + scalar(key) + ':';
    append_value(text, value, indent);
  }
}

}  // namespace

std::string yaml_text(const OrderedJson& value) {
  std::string text;
  append_object(text, value, "");
  return text;
}

}  // namespace tempo_admission::app
