// Helpers for searching strings and YAML values and for patching values, shared by the whole
// library.
#pragma once

#include <re2/re2.h>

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
  const auto [end, error] = std::from_chars(text.begin(), text.end(), index);
  return error == std::errc() && end == text.end() ? std::optional(index) : std::nullopt;
}

[[nodiscard]] constexpr bool starts_with_any(std::string_view text, std::string_view characters) {
  return !text.empty() && characters.find(text.front()) != characters.npos;
}

// Debian 13's RE2 takes Abseil's string_view, which does not convert from the standard one.
[[nodiscard]] inline bool has_match(std::string_view text, const RE2& expression) {
  return RE2::PartialMatch({text.data(), text.size()}, expression);
}

// Returns whether `word` is in `list`, whose words are separated by spaces.
[[nodiscard]] bool is_listed(std::string_view word, std::string_view list);
// Returns the JSON with its UTF-16 surrogate escapes replaced, because the YAML parser rejects
// them. Returns nullopt if no replacement is needed.
[[nodiscard]] std::optional<std::string> replace_surrogate_escapes(std::string_view json);
// Returns `text` as a double-quoted YAML string.
[[nodiscard]] std::string quote_for_yaml(std::string_view text);

[[nodiscard]] std::string text_at_or(const Value& value, std::string_view path,
                                     std::string fallback);
// Whether a key or a scalar in the value contains one of the words.
[[nodiscard]] bool mentions(const Value& value, Words words);

template <class Item>
void append(std::vector<Item>& to, const std::vector<Item>& more) {
  to.insert(to.end(), more.begin(), more.end());
}

// Applies a kustomize patch, preserving the source location of every key and value. A list is a
// JSON patch, and a mapping is a strategic merge patch. Returns nullopt if the patch does not
// apply, or has an unsupported operation or directive.
[[nodiscard]] std::optional<yaml::Value> apply_patch(yaml::Value object, const yaml::Value& patch);

}  // namespace tempo_admission::discovery
