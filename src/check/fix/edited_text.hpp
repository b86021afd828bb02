// A text, and edits of it that do not touch each other. Knows nothing of findings.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "check/fix/untouched_values.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/line_index.hpp"

namespace tempo_admission::check {

// `text` must outlive it. Not thread-safe.
class EditedText {
 public:
  explicit EditedText(std::string_view text) : text_(text), lines_(text) {}

  // Takes all edits or none: false if one overlaps what was taken, or two of them overlap. An edit
  // that was taken is taken once.
  bool add(const std::vector<Edit>& edits);
  // The text with its edits. New lines end as the first line does.
  [[nodiscard]] std::string result() const { return marked_result().text; }
  // True if the result, read again, differs from the text only where the edits are.
  [[nodiscard]] bool keeps_other_values() const;

 private:
  struct Change {
    std::size_t end = 0;
    std::string replacement;
    friend bool operator==(const Change&, const Change&) = default;
  };
  using Changes = std::map<std::size_t, Change>;  // by their first byte

  [[nodiscard]] MarkedText marked_result() const;
  [[nodiscard]] bool overlaps(const Changes& others, std::size_t begin, const Change& one) const;

  std::string_view text_;
  LineIndex lines_;
  Changes changes_;
};

}  // namespace tempo_admission::check
