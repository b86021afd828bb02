#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/yaml/block_lines.hpp"
#include "tempo_admission/yaml/nested_entries.hpp"

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/base/utf8.hpp"

namespace tempo_admission::yaml {
namespace {

std::vector<Edit> add_block_entry(const LineIndex& lines, const BlockLines& blocks, Position key,
                                  std::string_view entry) {
  const auto parent = blocks.entry_at(key);
  if (!parent) return {};
  const auto siblings = blocks.entries_below(key.line);
  if (siblings.empty() ? parent->last != parent->first : key_on(lines, siblings.front()).empty())
    return {};
  const auto indent = siblings.empty() ? parent->indent + 2 : siblings.front().indent;
  const auto end = lines.end_of_line(key.line);
  return {Edit{end, end, '\n' + std::string(indent, ' ') + std::string(entry)}};
}

}  // namespace

std::vector<Edit> add_entry(const LineIndex& lines, const BlockLines& blocks, Position key,
                            std::string_view entry, Anchors anchors) {
  constexpr std::size_t max_scanned_bytes = 200;  // A hostile file may be one huge line.
  const auto line = lines.rest_of_line(key).substr(0, max_scanned_bytes);
  const auto colon = line.find(':');
  if (colon == std::string_view::npos) return {};
  auto start = std::min(line.find_first_not_of(" \t", colon + 1), line.size());
  if (anchors == Anchors::edited && line.substr(start).starts_with('&'))
    start = std::min(line.find_first_not_of(' ', line.find(' ', start)), line.size());
  const auto value = line.substr(start);
  if (value.empty() || value.starts_with('#')) return add_block_entry(lines, blocks, key, entry);
  const auto position_at = [&](std::size_t offset) {
    return Position{key.line, key.column + code_points_in(line.substr(0, offset))};
  };
  if (value.starts_with('{')) {
    const auto next = value.find_first_not_of(' ', 1);
    const bool is_empty = next != std::string_view::npos && value[next] == '}';
    return {Edit{position_at(start + 1), position_at(start + 1),
                 std::string(entry) + (is_empty ? "" : ", ")}};
  }
  const auto word = value.substr(0, value.find_first_of(" \t,}"));
  if (!word.empty() && word != "null" && word != "~") return {};
  return {Edit{position_at(colon + 1), position_at(start + word.size()),
               " {" + std::string(entry) + '}'}};
}

}  // namespace tempo_admission::yaml
