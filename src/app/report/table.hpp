// Formats a table as text or Markdown. The first row holds the headings. Every cell is sanitized.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

namespace tempo_admission::app {

using Table = std::vector<std::vector<std::string>>;

[[nodiscard]] inline bool has_rows(const Table& table) {
  return table.size() > 1;
}

// A cell that is wider than `max_aligned_width` shifts only its own row, and not the whole column.
[[nodiscard]] std::string table_as_text(Table rows,
                                        std::size_t max_aligned_width = std::string::npos);
[[nodiscard]] std::string table_as_markdown(const Table& rows);

}  // namespace tempo_admission::app
