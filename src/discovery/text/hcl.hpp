// Parses the literal values of Terraform's language (HCL). Does not evaluate expressions.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace tempo_admission::discovery {

// An HCL block, attribute or list item. A block is an object whose key joins its type and labels,
// as in "variable.tag".
struct Hcl {
  // `word` is a number, a boolean, null or a reference. `other` is any expression with an operator.
  enum class Kind : std::uint8_t { other, word, string, list, object, call };
  Kind kind = Kind::other;
  std::string key = {};
  std::string text = {};  // a string including its "${...}", a word, or a called function's name
  std::vector<Hcl> items = {};
  std::uint32_t line = 1;

  // Null if the object has no such attribute or block.
  [[nodiscard]] const Hcl* find(std::string_view name) const;
};

// Parses the file into an object in linear time. Never fails: unsupported syntax becomes
// `Kind::other`.
[[nodiscard]] Hcl read_hcl(std::string_view text);

}  // namespace tempo_admission::discovery
