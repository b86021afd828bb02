#include "tempo_admission/yaml/block_lines.hpp"

#include <algorithm>
#include <map>

#include "tempo_admission/base/blanks.hpp"
#include "tempo_admission/base/utf8.hpp"

namespace tempo_admission::yaml {
namespace {

constexpr std::string_view marker = "# tempo-admission: ";
// Entries that empty a mapping share their edits; this bounds the copies.
constexpr std::size_t max_shared_edits = 10'000;

bool starts_item(std::string_view content) {
  return content == "-" || content.starts_with("- ");
}

// Without a comment and what is before it.
std::string_view without_comment(std::string_view line) {
  return without_blanks_behind(line.substr(0, line.find(" #")), " \t\r");
}

}  // namespace

BlockLines::BlockLines(const LineIndex& lines) : lines_(lines), nesting_(lines.line_count() + 1) {
  std::vector<std::uint32_t> open;  // lines that the next one may be nested in
  for (std::uint32_t number = 1; number <= lines.line_count(); ++number) {
    const auto text = lines.line(number);
    const auto indent = std::min(text.find_first_not_of(' '), text.size());
    const auto content = text.substr(indent);
    Line& line = nesting_[number];
    line.indent = static_cast<std::uint32_t>(indent);
    line.has_content =
        content.find_first_not_of(" \t\r") != content.npos && !content.starts_with('#');
    if (!line.has_content) continue;
    // The items of a list may be as far to the left as its key.
    while (!open.empty() && (at(open.back()).indent > indent ||
                             (at(open.back()).indent == indent && !starts_item(content))))
      open.pop_back();
    if (!open.empty()) {
      line.parent = open.back();
      ++nesting_[line.parent].children;
    }
    if (open.empty() || at(open.back()).indent < indent) open.push_back(number);
  }
}

std::uint32_t BlockLines::last_line_of(std::uint32_t first) const {
  const auto indent = at(first).indent;
  auto last = first;
  for (auto number = first + 1; number < nesting_.size(); ++number) {
    const Line& line = at(number);
    if (!line.has_content && line.indent <= indent) continue;  // may be in the middle
    const bool is_item = starts_item(lines_.line(number).substr(line.indent));
    if (line.indent < indent || (line.indent == indent && !is_item)) break;
    last = number;
  }
  return last;
}

std::optional<BlockEntry> BlockLines::entry_at(Position key) const {
  if (key.line == 0 || key.line >= nesting_.size()) return std::nullopt;
  BlockEntry entry{key.line, key.line, key.line, at(key.line).indent};
  if (key.column != entry.indent + 1) return std::nullopt;
  entry.last = last_line_of(entry.first);
  while (entry.first_comment > 1 && at(entry.first_comment - 1).indent == entry.indent &&
         lines_.line(entry.first_comment - 1).substr(entry.indent).starts_with('#'))
    --entry.first_comment;
  const auto end = without_comment(lines_.line(entry.last));
  const auto opened = without_comment(lines_.line(entry.first));
  const bool is_inside_braces =
      end.ends_with(',') || std::ranges::count(opened, '}') > std::ranges::count(opened, '{');
  return is_inside_braces ? std::nullopt : std::optional(entry);
}

std::vector<BlockEntry> BlockLines::entries_below(std::uint32_t key_line) const {
  std::vector<BlockEntry> entries;
  for (auto number = key_line + 1; number < nesting_.size(); ++number) {
    const Line& line = at(number);
    if (!line.has_content) continue;
    const auto text = lines_.line(number);
    const bool ends_document =
        !entries.empty() && (text.starts_with("---") || text.starts_with("..."));
    if (line.parent != key_line || ends_document) break;
    const auto entry = entry_on(number);
    const bool is_item = starts_item(text.substr(line.indent));
    if (!entry || is_item || (!entries.empty() && entry->indent != entries.front().indent))
      return {};
    number = entry->last;
    entries.push_back(*entry);
  }
  return entries;
}

std::vector<Edit> BlockLines::as_comment(const BlockEntry& entry, const std::string& why) const {
  std::vector<Edit> edits;
  const Position start{entry.first, entry.indent + 1};
  edits.push_back(
      {start, start, std::string(marker) + why + '\n' + std::string(entry.indent, ' ') + "# "});
  for (auto number = entry.first + 1; number <= entry.last; ++number) {
    if (lines_.line(number).empty()) continue;
    const Position place{number, std::min(entry.indent, at(number).indent) + 1};
    edits.push_back({place, place, "# "});
  }
  return edits;
}

// A key without a value is null, which is not what an empty mapping is.
std::optional<Edit> BlockLines::emptied(std::uint32_t parent) const {
  const auto key = without_comment(lines_.line(parent));
  if (!key.ends_with(':')) return std::nullopt;
  const auto column = code_points_in(key) + 1;
  return Edit{{parent, column}, {parent, column}, " {}"};
}

std::vector<std::vector<Edit>> BlockLines::comment_out(const std::vector<Obsolete>& entries) const {
  std::vector<std::vector<Edit>> edits(entries.size());
  std::map<std::uint32_t, std::vector<std::size_t>> siblings;  // by their parent
  for (std::size_t i = 0; i < entries.size(); ++i) {
    const auto entry = entry_at(entries[i].key);
    if (!entry) continue;
    edits[i] = as_comment(*entry, entries[i].why);
    siblings[at(entry->first).parent].push_back(i);
  }
  for (const auto& [parent, members] : siblings) {
    if (parent == 0 || members.size() < at(parent).children) continue;
    std::vector<Edit> all;
    for (const auto i : members) all.insert(all.end(), edits[i].begin(), edits[i].end());
    const bool is_bounded = members.size() * all.size() <= max_shared_edits;
    const auto rest = is_bounded ? emptied(parent) : std::nullopt;
    if (rest) all.push_back(*rest);
    for (const auto i : members) edits[i] = rest ? all : std::vector<Edit>();
  }
  return edits;
}

}  // namespace tempo_admission::yaml
