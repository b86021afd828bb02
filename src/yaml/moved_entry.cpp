#include "tempo_admission/yaml/nested_entries.hpp"

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string_view>
#include <utility>

#include "tempo_admission/base/words.hpp"

namespace tempo_admission::yaml {
namespace {

using Path = std::vector<std::string_view>;

constexpr std::uint32_t nesting_step = 2;  // columns from a key to those below it

std::optional<BlockEntry> entry_named(const LineIndex& lines,
                                      const std::vector<BlockEntry>& entries,
                                      std::string_view name) {
  const auto found = std::ranges::find(
      entries, name, [&](const BlockEntry& entry) { return key_on(lines, entry); });
  return found == entries.end() ? std::nullopt : std::optional(*found);
}

// Where the entry will be: below the last of these, in mappings that are still to be written.
struct Place {
  std::vector<BlockEntry> siblings;
  Path path;  // the last part is the entry's own name; empty: its entries join the siblings
};

std::optional<Place> find_place(const LineIndex& lines, const BlockLines& blocks,
                                const BlockEntry& moved, std::uint32_t scope, Path path) {
  Place place{blocks.entries_below(scope), std::move(path)};
  while (!place.path.empty()) {
    const auto next = entry_named(lines, place.siblings, place.path.front());
    if (!next) break;
    // Who else uses the mapping would gain the entry.
    const bool is_shared = lines.line(next->first).find(": &") != std::string_view::npos;
    if (is_shared || next->first == moved.first) return std::nullopt;
    place.siblings = blocks.entries_below(next->first);
    place.path.erase(place.path.begin());
  }
  return place.siblings.empty() ? std::nullopt : std::optional(std::move(place));
}

// True if the mapping has comments that are not those of its only entry.
bool has_other_comments(const LineIndex& lines, const BlockEntry& around, const BlockEntry& entry) {
  for (auto number = around.first; number <= around.last; ++number) {
    const bool is_of_entry = number >= entry.first_comment && number <= entry.last;
    if (!is_of_entry && lines.line(number).find('#') != std::string_view::npos) return true;
  }
  return false;
}

// The entry, or the mapping around it that would be left empty.
std::optional<BlockEntry> what_goes(const LineIndex& lines, const BlockLines& blocks,
                                    BlockEntry entry, std::uint32_t scope) {
  for (auto parent = blocks.parent_of(entry.first);
       parent != scope && blocks.entries_below(parent).size() == 1;
       parent = blocks.parent_of(parent)) {
    const auto around = blocks.entry_on(parent);
    if (!around || has_other_comments(lines, *around, entry)) return std::nullopt;
    entry = *around;
    entry.first_comment = entry.first;  // the comments above it do not move, so they stay
  }
  return entry;
}

// The line of the mapping that both paths start in, without what they share; nullopt if the entry
// is not nested as `from` says. 0: the whole text.
std::optional<std::uint32_t> common_block(const LineIndex& lines, const BlockLines& blocks,
                                          std::uint32_t line, Path from, Path& to) {
  while (from.size() > 1 && to.size() > 1 && from.front() == to.front()) {
    from.erase(from.begin());
    to.erase(to.begin());
  }
  for (std::size_t level = 0; level < from.size(); ++level) {
    if (line == 0) return std::nullopt;
    line = blocks.parent_of(line);
    // Who else uses the mapping would lose the entry.
    const bool is_left = level + 1 < from.size();
    if (is_left && lines.line(line).find(": &") != std::string_view::npos) return std::nullopt;
  }
  return line;
}

// The entries of a mapping as entries of another one, each line after a line break.
std::optional<std::string> joined_to(const LineIndex& lines, const BlockLines& blocks,
                                     const BlockEntry& mapping, const Place& place) {
  const auto entries = blocks.entries_below(mapping.first);
  constexpr std::size_t max_entries = 100;  // each is compared with all siblings
  if (entries.empty() || entries.size() > max_entries) return std::nullopt;
  std::string text;
  for (const BlockEntry& entry : entries) {
    const auto name = key_on(lines, entry);
    const auto moved = entry_text(lines, entry, name, place.siblings.front().indent);
    if (!moved || entry_named(lines, place.siblings, name)) return std::nullopt;
    text += '\n' + *moved;
  }
  std::ptrdiff_t comments = 0;
  for (auto number = mapping.first_comment; number <= mapping.last; ++number)
    comments += std::ranges::count(lines.line(number), '#');
  return comments == std::ranges::count(text, '#') ? std::optional(text) : std::nullopt;
}

// The lines to write below the last sibling, each after a line break.
std::optional<std::string> written_at(const LineIndex& lines, const BlockLines& blocks,
                                      const BlockEntry& entry, const Place& place) {
  if (place.path.empty()) return joined_to(lines, blocks, entry, place);
  auto indent = place.siblings.front().indent;
  std::string text;
  for (std::size_t i = 0; i + 1 < place.path.size(); ++i, indent += nesting_step)
    text += '\n' + std::string(indent, ' ') + std::string(place.path[i]) + ':';
  const auto moved = entry_text(lines, entry, place.path.back(), indent);
  return moved ? std::optional(text + '\n' + *moved) : std::nullopt;
}

using Insertions = std::map<Position, std::string>;  // each at the end of a line

// What is written next to the removed lines takes their place: edits must not touch each other.
std::vector<Edit> edits_of_move(const LineIndex& lines, const BlockEntry& gone,
                                Insertions insertions) {
  Edit removal{{1, 1}, lines.end_of_line(gone.last), ""};
  if (gone.first_comment > 1) removal.begin = lines.end_of_line(gone.first_comment - 1);
  for (const Position at : {removal.begin, removal.end})
    if (auto next_to = insertions.extract(at)) removal.replacement += next_to.mapped();
  if (gone.first_comment == 1) {  // no line break comes before it
    if (removal.replacement.empty()) removal.end = {gone.last + 1, 1};
    removal.replacement.erase(0, 1);
  }
  std::vector<Edit> edits{std::move(removal)};
  for (auto& [at, text] : insertions) edits.push_back({at, at, std::move(text)});
  return edits;
}

// Adds the copy of the entry at one new place. Returns what goes from the old one; nullopt if the
// entry cannot move there.
std::optional<BlockEntry> add_copy(const LineIndex& lines, const BlockLines& blocks,
                                   const BlockEntry& entry, const Path& from, Path to,
                                   Insertions& insertions) {
  const auto scope = common_block(lines, blocks, entry.first, from, to);
  if (!scope) return std::nullopt;
  const auto place = find_place(lines, blocks, entry, *scope, std::move(to));
  if (!place) return std::nullopt;
  const auto text = written_at(lines, blocks, entry, *place);
  if (!text) return std::nullopt;
  // Of two at one position, the one that is nested deeper continues the lines above.
  std::string& inserted = insertions[lines.end_of_line(place->siblings.back().last)];
  const bool is_deeper = text->find_first_not_of("\n ") > inserted.find_first_not_of("\n ");
  inserted.insert(is_deeper ? 0 : inserted.size(), *text);
  return what_goes(lines, blocks, entry, *scope);
}

}  // namespace

std::vector<Edit> move_entry(const LineIndex& lines, const BlockLines& blocks, Position key,
                             const Move& move) {
  auto entry = blocks.entry_at(key);
  Path from = names_in_path(move.from);
  if (entry && !move.part.empty()) {
    entry = entry_named(lines, blocks.entries_below(entry->first), move.part);
    from.push_back(move.part);
  }
  if (!entry || move.from.empty() || move.to.empty() || has_reference(lines, *entry)) return {};
  Insertions insertions;
  auto gone = add_copy(lines, blocks, *entry, from, names_in_path(move.to), insertions);
  if (gone && !move.also_to.empty())
    gone = add_copy(lines, blocks, *entry, from, names_in_path(move.also_to), insertions);
  return gone ? edits_of_move(lines, *gone, std::move(insertions)) : std::vector<Edit>();
}

}  // namespace tempo_admission::yaml
