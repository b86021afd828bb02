// The lines of a text that findings refer to, as far as they may be shown.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "check/place/shown_lines.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission::check {

// Borrows the lines. Each line is searched once, if findings come in the order of the text.
class Excerpts {
 public:
  // Findings are about an object that starts on `first_line`.
  explicit Excerpts(const LineIndex& lines, std::uint32_t first_line = 1)
      : lines_(lines), first_line_(first_line) {}

  // The line with its keys, plain values (tempo::is_plain_value()), timestamps and what the message
  // repeats; "<redacted>" or asterisks in place of the rest. Empty if the line or the finding may
  // be about a credential: reports end up in CI logs.
  [[nodiscard]] Excerpt of(std::uint32_t line, const policy::Finding& finding);

 private:
  [[nodiscard]] Shown shown(std::uint32_t line);

  const LineIndex& lines_;
  std::uint32_t first_line_;
  ShownLines reader_;
  std::uint32_t start_ = 0;   // the first line that the reader has read
  std::vector<Shown> shown_;  // of the lines that were read
  std::uint32_t line_ = 0;    // the last one that was asked for
  std::string_view text_;     // of this line
  bool may_show_ = false;
  Excerpt shared_;  // by all findings on a long line, which does not depend on them
};

}  // namespace tempo_admission::check
