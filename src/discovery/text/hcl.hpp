// Reads Terraform's language as far as literal values go. Evaluates nothing.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace tempo_admission::discovery {

// A block, an attribute or an item. A block is an object whose key has its labels: "variable.tag".
struct Hcl {
  // word: a number, a boolean, null or a reference. other: any expression with an operator.
  enum class Kind : std::uint8_t { other, word, string, list, object, call };
  Kind kind = Kind::other;
  std::string key = {};
  std::string text = {};  // of a string, with its "${...}"; of a call, the function's name
  std::vector<Hcl> items = {};
  std::uint32_t line = 1;

  // Null if the object has no such attribute or block.
  [[nodiscard]] const Hcl* find(std::string_view name) const;
};

// The file as an object. Total, and takes linear time: what is not understood is `other`.
[[nodiscard]] Hcl read_hcl(std::string_view text);

}  // namespace tempo_admission::discovery
