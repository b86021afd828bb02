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
  constexpr std::string_view utf8_bom = "\xEF\xBB\xBF";
  // Leave one extra line, because an error at the end of a file is reported below its last line.
  const std::uint32_t line_offset = texts_.empty() ? 0 : LineIndex(texts_.back()).line_count() + 1;
  std::string text = as_utf8(bytes).value_or(bytes);
  texts_.push_back(
      text.insert(text.starts_with(utf8_bom) ? utf8_bom.size() : 0, line_offset, '\n'));
  file_names_by_line_offset_[line_offset] = name;
}

std::string StackedValues::describe(Diagnostic diagnostic) const {
  const auto& [line_offset, name] =
      *std::prev(file_names_by_line_offset_.lower_bound(std::max(diagnostic.position.line, 1U)));
  diagnostic.position.line -= line_offset;
  return tempo_admission::describe(name, diagnostic);
}

}  // namespace tempo_admission::app
