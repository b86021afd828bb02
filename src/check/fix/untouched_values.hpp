// Verifies that edits to a YAML file did not change any value that they were not meant to change.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

namespace tempo_admission::check {

// A file's contents, and the byte ranges that edits replace or have written. The ranges are sorted
// and do not overlap.
struct MarkedText {
  struct Range {
    std::size_t begin = 0;
    std::size_t end = 0;  // exclusive
  };
  std::string text;
  std::vector<Range> edited;
};

// Returns true if both texts are valid YAML, and have the same documents, keys and values in the
// same order and nesting. Nodes that an edit touches, and everything below an edited key, are
// ignored. YAML that is embedded in an edited string is compared in the same way. Takes linear
// time, plus one binary search per value.
[[nodiscard]] bool have_same_untouched_values(const MarkedText& before, const MarkedText& after);

}  // namespace tempo_admission::check
