// Resolves scalars by tag, style and text, as go-yaml's resolve() does, with numbers and timestamps
// as Go's standard library reads them. Knows nothing of trees.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>

#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/yaml/go_number.hpp"
#include "tempo_admission/yaml/scalar.hpp"

namespace tempo_admission::yaml {

// A scalar as written; views, valid while the document lives.
struct ScalarSource {
  std::string_view tag;  // in full, "!" or ""
  ScalarStyle style = ScalarStyle::plain;
  std::string_view text;
};

// Error: the text does not match the tag; worded for the user.
[[nodiscard]] Result<Scalar> resolve_scalar(const ScalarSource& scalar, Dialect dialect);

// The number of a plain scalar that is nothing but up to 18 digits, as nearly all numbers are;
// nullopt for any other, which need not be another kind of scalar.
[[nodiscard]] constexpr std::optional<std::int64_t> short_decimal(std::string_view text) {
  constexpr std::size_t max_digits = 18;
  if (text.empty() || text.size() > max_digits || (text.front() == '0' && text.size() > 1))
    return std::nullopt;
  std::int64_t number = 0;
  for (const char c : text) {
    if (c < '0' || c > '9') return std::nullopt;
    number = number * 10 + (c - '0');
  }
  return number;
}

// True only if no dialect resolves this plain scalar: the words that one does are short.
[[nodiscard]] constexpr bool is_long_word(std::string_view text) {
  constexpr std::size_t longest = 5;  // "false"
  return text.size() > longest && is_letter(text.front());
}

// nullopt if go-yaml v3 treats the scalar as a string as written (its ShortTag() is "!!str").
[[nodiscard]] std::optional<Result<Scalar>> resolve_unless_string(const ScalarSource& scalar);

// True if resolving may parse the text as a number. That work grows with the length of the text.
[[nodiscard]] bool may_be_tried_as_number(const ScalarSource& scalar);

// True for the merge key: "<<" tagged !!merge, or neither quoted nor tagged.
[[nodiscard]] bool is_merge_key_for_v3(const ScalarSource& scalar);

// Returns the timestamp as go-yaml v3 writes it (RFC 3339, nanoseconds without trailing zeros), or
// nullopt if go-yaml does not recognize one.
[[nodiscard]] std::optional<std::string> rewrite_go_timestamp(std::string_view text);

// What go-yaml writes for a value that is not a string.
[[nodiscard]] std::string go_plain_text(const Scalar& scalar);

}  // namespace tempo_admission::yaml
