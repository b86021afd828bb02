// Adds entries to mappings in the style that those have, and moves entries of block mappings into
// others, with their comments and as they are written. Knows nothing of what they mean.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/yaml/block_lines.hpp"

namespace tempo_admission::yaml {

struct NestedEntry {
  BlockEntry entry;
  // The sections that it belongs in, and its new name. A section that is an entry itself must be
  // written in block form.
  std::vector<std::string_view> path;
};

// The name before the colon, without quotes. Empty if the line does not start with a simple key.
[[nodiscard]] std::string_view key_on(const LineIndex& lines, const BlockEntry& entry);

// The lines of an entry and of the comments above it, with another name and indentation and without
// the last line break. nullopt if it does not start with a simple key.
[[nodiscard]] std::optional<std::string> entry_text(const LineIndex& lines, const BlockEntry& entry,
                                                    std::string_view name, std::uint32_t indent);

// Whether it has an anchor, an alias or a merge key: an alias must stay below its anchor.
[[nodiscard]] bool has_reference(const LineIndex& lines, const BlockEntry& entry);

// `entries` are all entries of one mapping, in the order of the file. nullopt if two of them would
// get the same place, or if one cannot be moved.
[[nodiscard]] std::optional<Edit> nest_entries(const LineIndex& lines,
                                               const std::vector<NestedEntry>& entries);

// Paths from the same mapping, with dots between keys.
struct Move {
  std::string from;
  std::string to;
  std::string also_to = {};  // a second place that gets the entry
  std::string part = {};     // if set, only the entry of this name below `from` moves
};

// The edits that move the entry with this key. Mappings that are missing are written, and one that
// would be left empty is removed. A mapping joins one that is at its new place. Empty if a key
// would be there twice, or if keys on the way share their line with others.
[[nodiscard]] std::vector<Edit> move_entry(const LineIndex& lines, const BlockLines& blocks,
                                           Position key, const Move& move);

// The edits that make `entry` ("name: value", valid in braces too) the first one below the key at
// this position. The key must have no colon, and its value must be a mapping or null. Empty if
// the value has a tag or a refused anchor, or is an alias.
enum class Anchors : bool { refused, edited };
[[nodiscard]] std::vector<Edit> add_entry(const LineIndex& lines, const BlockLines& blocks,
                                          Position key, std::string_view entry,
                                          Anchors anchors = Anchors::refused);

}  // namespace tempo_admission::yaml
