// A table for people. The first row has the headings, and every cell is cleaned.
#pragma once

#include <string>
#include <vector>

namespace tempo_admission::app {

using Table = std::vector<std::vector<std::string>>;

[[nodiscard]] std::string table_as_text(Table rows);
[[nodiscard]] std::string table_as_markdown(const Table& rows);

}  // namespace tempo_admission::app
