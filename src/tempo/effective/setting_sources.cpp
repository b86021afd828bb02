#include "tempo/effective/setting_sources.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <variant>
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/tempo/config_contents.hpp"
#include "tempo_admission/tempo/field.hpp"
#include "tempo_admission/tempo/setting.hpp"

namespace tempo_admission::tempo {
namespace {

// Returns "the variable KEEP" for "${KEEP:-720h}" and for "$(KEEP)".
std::string describe_first_variable(std::string_view text) {
  constexpr std::size_t max_name_bytes = 64;
  const auto start = text.find_first_not_of("${(", text.find('$'));
  if (start == text.npos) return "a variable";
  const std::string_view rest = text.substr(start, max_name_bytes);
  const auto is_name_character = [](char c) { return is_letter_or_digit(c) || c == '_'; };
  const std::string name(rest.begin(), std::ranges::find_if_not(rest, is_name_character));
  if (name == operator_storage_variable) return "the storage Secret";
  if (name == operator_duration_variable) return "a duration that is not valid";
  return name.empty() ? "a variable" : "the variable " + name;
}

std::string text_of_value(const tempo::FieldValue& value) {
  return std::visit(
      [](const auto& typed_value) {
        using ValueType = std::decay_t<decltype(typed_value)>;
        if constexpr (std::is_arithmetic_v<ValueType>)
          return std::to_string(typed_value);
        else if constexpr (std::is_same_v<ValueType, std::string>)
          return typed_value;
        else
          return joined(typed_value);
      },
      value.value);
}

// Returns a `Setting` for a value that is unknown because it contains variables. Its `text`
// includes the containers' values of those variables, so that changing a variable changes the
// setting.
Setting unknown_setting_with_variables(std::string text, Position position, Containers containers) {
  const bool has_references = text.find('$') != text.npos;
  std::string values;
  std::string wildcard_sources;
  for (const TempoContainer& container : containers) {
    for (const auto& [name, value] : container.environment) {
      if (name == "*")
        wildcard_sources = value;
      else if (!has_references || text.find(name) != text.npos)
        values.append(name).append("=").append(value).append("\n");
    }
    if (!values.empty()) break;
  }
  std::string missing = "the value comes from " + describe_first_variable(text);
  text += values;
  return {.text = values.empty() || !has_references ? text + wildcard_sources : text,
          .missing = std::move(missing),
          .has_variable = true,
          .is_declared = !values.empty(),
          .text_without_env_from = text,
          .position = position};
}

bool block_contains_field(std::string_view block, std::string_view field) {
  return block.empty() || field == block ||
         (field.starts_with(block) && field[block.size()] == '.');
}

}  // namespace

Setting setting_from_value(const FieldValue& value, Containers containers) {
  Setting setting{.position = value.position};
  if (value.has_placeholder)
    setting = unknown_setting_with_variables(text_of_value(value), value.position, containers);
  else if (const auto* number = std::get_if<std::int64_t>(&value.value))
    setting.number = std::max<std::int64_t>(*number, 0);
  else if (const auto* is_on = std::get_if<bool>(&value.value))
    setting.number = *is_on ? 1 : 0;
  else
    setting.text = text_of_value(value);
  if (value.is_lifted) setting.missing = lifted_unreadable_value;
  setting.value = value.value;
  return setting;
}

std::optional<Setting> unknown_setting_if_variable_covers_field(std::span<const Field> placeholders,
                                                                std::string_view field,
                                                                Containers containers) {
  const Field* first = nullptr;
  std::string texts;
  for (const Field& block : placeholders) {
    if (!block_contains_field(block.path, field)) continue;
    if (first == nullptr) first = &block;
    texts += text_of_value(block.value);
  }
  if (first == nullptr) return std::nullopt;
  return unknown_setting_with_variables(std::move(texts), first->value.position, containers);
}

Setting setting_from_argument(std::string_view field, std::string_view text,
                              Containers containers) {
  const FieldValue as_string{.value = std::string(text),
                             .has_placeholder = text.find('$') != text.npos,
                             .text = {},
                             .position = {}};
  const auto zero = config_zero(field);
  // A string value in a flag is used verbatim, and is not parsed as YAML.
  if (as_string.has_placeholder || (zero && std::holds_alternative<std::string>(zero->value)))
    return setting_from_value(as_string, containers);
  auto value = read_config_text(field, text);
  if (!value)
    return {.text = std::string(text), .missing = "Tempo cannot read the value of its flag"};
  value->position = {};
  return setting_from_value(*value, containers);
}

}  // namespace tempo_admission::tempo
