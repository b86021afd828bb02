#include "app/report/table.hpp"

#include <algorithm>
#include <cstddef>
#include <string>
#include <vector>

#include "app/report/markdown_text.hpp"
#include "tempo_admission/base/clean_text.hpp"
#include "tempo_admission/base/words.hpp"

namespace tempo_admission::app {

std::string table_as_text(Table rows, std::size_t max_aligned_width) {
  std::vector<std::size_t> widths(rows.front().size());
  for (auto& row : rows)
    for (std::size_t i = 0; i < row.size(); ++i) {
      row[i] = one_terminal_line(row[i]);
      if (row[i].size() <= max_aligned_width) widths[i] = std::max(widths[i], row[i].size());
    }
  std::string text;
  for (const auto& row : rows) {
    std::string line;
    for (std::size_t i = 0; i < row.size(); ++i)
      line += row[i] + std::string(widths[i] - std::min(widths[i], row[i].size()) + 2, ' ');
    text += line.substr(0, line.find_last_not_of(' ') + 1) + '\n';
  }
  return text;
}

std::string table_as_markdown(const Table& rows) {
  std::string text;
  for (const auto& row : rows) {
    text += '|';
    for (const std::string& cell : row)
      text += ' ' + markdown_text(cell) + (cell.empty() ? "|" : " |");
    text += '\n';
    if (&row == &rows.front())
      text += joined(std::vector<std::string>(row.size() + 1, "|"), " --- ") + '\n';
  }
  return text;
}

}  // namespace tempo_admission::app
