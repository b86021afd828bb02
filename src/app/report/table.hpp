// A table for people. The first row has the headings, and every cell is cleaned.
#pragma once

#include <string>
#include <vector>

namespace tempo_admission::app {

using Table = std::vector<std::vector<std::string>>;

[[nodiscard]] inline bool has_rows(const Table& table) {
  return table.size() > 1;
}

[[nodiscard]] std::string table_as_text(Table rows);
[[nodiscard]] std::string table_as_markdown(const Table& rows);

}  // namespace tempo_admission::app
