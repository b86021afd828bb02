// Looks into texts and YAML values, and patches values, for all readers of this library. Knows no
// tool.
#pragma once

#include <charconv>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <system_error>
#include <vector>

#include "tempo_admission/helm/text_search.hpp"
#include "tempo_admission/helm/texts.hpp"
#include "tempo_admission/yaml/kinds.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::discovery {

using helm::find_path;
using helm::has_any_path;
using helm::has_any_word;
using helm::has_template;
using helm::is_null;
using helm::is_object;
using helm::items_at;
using helm::label_at;
using helm::members_at;
using helm::offset_of;
using helm::Packing;
using helm::split;
using helm::text_at;
using helm::Words;
using yaml::Member;
using yaml::NodeKind;
using yaml::Value;

[[nodiscard]] inline std::optional<std::size_t> parse_index(std::string_view text) {
  std::size_t index = 0;
  const auto [at, error] = std::from_chars(text.begin(), text.end(), index);
  return error == std::errc() && at == text.end() ? std::optional(index) : std::nullopt;
}

// Whether a list that is written with a blank between its words has this one.
[[nodiscard]] bool is_listed(std::string_view word, std::string_view list);
// JSON with the escapes of surrogates replaced, which the YAML reader refuses. nullopt without any.
[[nodiscard]] std::optional<std::string> replace_surrogate_escapes(std::string_view json);
// As a YAML string.
[[nodiscard]] std::string quote_for_yaml(std::string_view text);

[[nodiscard]] std::string text_at_or(const Value& value, std::string_view path,
                                     std::string otherwise);
// Whether a key or a scalar in the value contains one of the words.
[[nodiscard]] bool mentions(const Value& value, Words words);

template <class Item>
void append(std::vector<Item>& to, const std::vector<Item>& more) {
  to.insert(to.end(), more.begin(), more.end());
}

// Applies one of kustomize's patches, so that each key and value still knows where it is written.
// A list is a JSON patch, and a mapping a strategic merge patch. Returns nullopt if the patch does
// not apply, or has an operation or a directive that is not understood.
[[nodiscard]] std::optional<yaml::Value> apply_patch(yaml::Value object, const yaml::Value& patch);

}  // namespace tempo_admission::discovery
