// The kinds of values that annotations have. Knows nothing of keys.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tempo_admission::policy {

// A value must meet all that is set.
struct Grammar {
  bool (*test)(std::string_view value) = nullptr;
  std::string expected = {};            // what a value must be; empty: one of `words`
  bool is_padded = false;               // the reader removes blanks and line ends around the value
  std::vector<std::string> words = {};  // it is one of them
  bool ignores_case = false;            // of `words`
  std::optional<std::int64_t> least = {};  // with either bound, it is a whole number
  std::optional<std::int64_t> most = {};

  // Linear in the length of the value.
  [[nodiscard]] bool accepts(std::string_view value) const;
  // To follow "write": "internal or internet-facing".
  [[nodiscard]] std::string description() const;
};

// The grammar of a `kind` in known_annotations.yaml, such as "networks". Throws for any other name.
[[nodiscard]] Grammar grammar_of_kind(std::string_view kind);

}  // namespace tempo_admission::policy
