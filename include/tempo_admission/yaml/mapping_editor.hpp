// Moves, adds, removes and comments out the entries below one mapping of a YAML document, and
// preserves the formatting of the rest.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/yaml/document.hpp"
#include "tempo_admission/yaml/text_origin.hpp"

namespace tempo_admission::yaml {

// A path of mapping keys and list indexes.
using KeyPath = std::vector<std::string>;

// Returns the path from `root` to `key` without following aliases, or nullopt if there is none.
[[nodiscard]] std::optional<KeyPath> path_to_key(const Node& root, const Node& key);

// Edits the entries of a YAML mapping in the document's text. Comments are kept, and collections
// that become empty are removed. Each operation parses its result as Helm would, and keeps it only
// if it has exactly the intended values. Otherwise the operation returns false and changes nothing,
// for example if an alias would repeat the change elsewhere. Each operation parses the document a
// few times.
class MappingEditor {
 public:
  // `document` must outlive the editor. All other paths are relative to the path `mapping`.
  MappingEditor(const LineIndex& document, KeyPath mapping);

  // Moves the entry at `from` to `to`, which must be absent, null or {}. Missing parent mappings
  // are created.
  [[nodiscard]] bool move(const KeyPath& from, const KeyPath& to);
  // Adds a string that needs no escaping, close to the entry at `near`. `to` is handled as in
  // move().
  [[nodiscard]] bool add(const KeyPath& to, const std::string& value, const KeyPath& near);
  [[nodiscard]] bool remove(const KeyPath& path);
  // Turns the entry into a comment that gives `reason`, like BlockLines::comment_out().
  [[nodiscard]] bool comment_out(const KeyPath& path, const std::string& reason);

  // Returns all operations so far as one edit of the file that contains the document, or nullopt if
  // nothing has changed.
  [[nodiscard]] std::optional<Edit> edit(const TextOrigin& origin) const;

 private:
  [[nodiscard]] KeyPath absolute_path(const KeyPath& path) const;

  const LineIndex& document_;
  KeyPath mapping_;
  std::string text_;
};

}  // namespace tempo_admission::yaml
