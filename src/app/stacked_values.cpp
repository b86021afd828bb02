#include "app/stacked_values.hpp"

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <string>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/line_index.hpp"

namespace tempo_admission::app {

void StackedValues::add(const std::string& name, const std::string& text) {
  // Leave one extra line, because an error at the end of a file is reported below its last line.
  const std::uint32_t line_offset = texts_.empty() ? 0 : LineIndex(texts_.back()).line_count() + 1;
  texts_.push_back(std::string(line_offset, '\n') + text);
  file_names_by_line_offset_[line_offset] = name;
}

std::string StackedValues::describe(Diagnostic diagnostic) const {
  const auto& [line_offset, name] =
      *std::prev(file_names_by_line_offset_.lower_bound(std::max(diagnostic.position.line, 1U)));
  diagnostic.position.line -= line_offset;
  return tempo_admission::describe(name, diagnostic);
}

}  // namespace tempo_admission::app
