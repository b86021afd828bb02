// Moves, removes and comments out entries below one mapping of a document, by their paths and as a
// person would. Knows nothing of what they mean.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/yaml/document.hpp"
#include "tempo_admission/yaml/text_origin.hpp"

namespace tempo_admission::yaml {

// Keys, and the numbers of items.
using KeyPath = std::vector<std::string>;

// The path at which this key is written. It leads through no alias; nullopt if there is none.
[[nodiscard]] std::optional<KeyPath> path_to_key(const Node& root, const Node& key);

// Each step reads its result again as Helm would. It returns false and changes nothing unless the
// result has exactly the values that were meant, so it never changes what an alias repeats. A step
// costs a few readings of the document. Comments are kept, and collections left empty are removed.
class MappingEditor {
 public:
  // `document` must outlive it. `mapping` is the path that all other paths start from.
  MappingEditor(const LineIndex& document, KeyPath mapping);

  // There must be nothing at `to`, or only null or {}. Mappings that are missing are written.
  [[nodiscard]] bool move(const KeyPath& from, const KeyPath& to);
  // The same for a new string that needs no escapes. It is written near the entry at `near`.
  [[nodiscard]] bool add(const KeyPath& to, const std::string& value, const KeyPath& near);
  [[nodiscard]] bool remove(const KeyPath& path);
  // As BlockLines::comment_out() does.
  [[nodiscard]] bool comment_out(const KeyPath& path, const std::string& why);

  // All steps as one edit of the file that has the document; nullopt if nothing has changed.
  [[nodiscard]] std::optional<Edit> edit(const TextOrigin& origin) const;

 private:
  [[nodiscard]] KeyPath from_root(const KeyPath& path) const;

  const LineIndex& document_;
  KeyPath mapping_;
  std::string text_;
};

}  // namespace tempo_admission::yaml
