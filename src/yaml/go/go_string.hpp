// What go-yaml's emitters make of strings: escapes, the order of keys, and literal blocks ("|") of
// v3 that v2 cannot always read back. Sources: emitterc.go of v3 and sorter.go of v2.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "tempo_admission/yaml/go_document.hpp"
#include "tempo_admission/yaml/scalar.hpp"

namespace tempo_admission::yaml {

// A line break that v3 can write as it is.
[[nodiscard]] bool is_break(std::string_view text, std::size_t offset);
// Appends the character at `offset` as it is written between double quotes, without line breaks.
// Returns its length in `text`.
std::size_t append_double_quoted(std::string_view text, std::size_t offset, std::string& out);
// Of a string with a line break.
[[nodiscard]] bool is_written_as_literal(std::string_view text);

// The code points of a key, for is_key_before().
[[nodiscard]] std::u32string code_points_of(std::string_view key);

// Numbers inside of keys count as numbers, and every character beyond ASCII as a letter. Not an
// order in the strict sense: use a sort that survives contradictions.
[[nodiscard]] bool is_key_before(std::u32string_view a, std::u32string_view b);

enum class LiteralTrouble : std::uint8_t {
  none,
  always,       // a leading tab where v2 expects indentation
  by_position,  // leading space: v3's indentation hint is correct only in some columns
};

// Whether v2 can read back what v3 writes for this string.
[[nodiscard]] LiteralTrouble literal_trouble(std::string_view text);

// Reports every `always` string, and every `by_position` string in a column where the hint is
// wrong. `root` is a mapping.
[[nodiscard]] Diagnostics indented_literals(const GoNode& root);

}  // namespace tempo_admission::yaml
