#include "app/stacked_values.hpp"

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <string>
#include <string_view>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/base/utf16.hpp"

namespace tempo_admission::app {

void StackedValues::add(const std::string& name, const std::string& bytes) {
  constexpr std::string_view utf8_mark = "\xEF\xBB\xBF";
  // An error can be at the end of a text, which is one line below its last one.
  const std::uint32_t lines_before = texts_.empty() ? 0 : LineIndex(texts_.back()).line_count() + 1;
  std::string text = as_utf8(bytes).value_or(bytes);
  texts_.push_back(
      text.insert(text.starts_with(utf8_mark) ? utf8_mark.size() : 0, lines_before, '\n'));
  names_by_lines_before_[lines_before] = name;
}

std::string StackedValues::describe(Diagnostic problem) const {
  const auto& [lines_before, name] =
      *std::prev(names_by_lines_before_.lower_bound(std::max(problem.position.line, 1U)));
  problem.position.line -= lines_before;
  return tempo_admission::describe(name, problem);
}

}  // namespace tempo_admission::app
