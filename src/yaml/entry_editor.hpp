// Removes and inserts entries in YAML text, in block or flow style. The edits are purely textual,
// so the caller must parse the result to verify it. Lines must end with LF.
#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/yaml/block_lines.hpp"
#include "tempo_admission/yaml/document.hpp"

namespace tempo_admission::yaml {

// An entry of a mapping, or an item of a list.
struct Child {
  Node parent;
  Node key;  // empty for a list item
  Node value;
};

// A mapping entry copied out of its document. Its lines are indented as if the key were in the
// first column.
struct DetachedEntry {
  std::vector<std::string> comments = {};            // the comment lines above the key
  std::string key = {};                              // with its original quotes, if any
  std::string value = {};                            // the rest of the key's line, after the colon
  std::vector<std::string> continuation_lines = {};  // the lines below the key
};

enum class AttachedComments : bool { keep, remove };

// `text` must outlive the editor, and all nodes must come from that text. Each edit returns the
// whole new text, or nullopt if the entry is written in a style that is not supported.
class EntryEditor {
 public:
  explicit EntryEditor(std::string_view text) : text_(text) {}
  EntryEditor(const EntryEditor&) = delete;
  EntryEditor& operator=(const EntryEditor&) = delete;

  [[nodiscard]] std::optional<DetachedEntry> copy_entry(const Child& entry) const;
  [[nodiscard]] std::string with_key_renamed(const Child& entry, std::string_view name) const;
  [[nodiscard]] std::optional<std::string> without_child(const Child& child,
                                                         AttachedComments comments) const;
  [[nodiscard]] std::optional<std::string> with_entry_commented_out(
      const Child& entry, const std::string& reason) const;

  // These two functions insert `entry`, wrapped in new nested mappings with the keys `parents`. The
  // first inserts it next to `sibling`. The second makes it the value of `empty_entry`, whose value
  // is null or {}.
  [[nodiscard]] std::optional<std::string> with_entry_inserted_next_to(
      const Child& sibling, std::span<const std::string> parents, const DetachedEntry& entry) const;
  [[nodiscard]] std::optional<std::string> with_entry_inserted_under(
      const Child& empty_entry, std::span<const std::string> parents,
      const DetachedEntry& entry) const;

 private:
  [[nodiscard]] std::size_t start_of(const Node& node) const {
    return lines_.offset_of(node.written_at());
  }
  [[nodiscard]] bool is_in_flow_style(const Node& collection) const;
  [[nodiscard]] std::size_t end_of_key(const Node& key) const;
  [[nodiscard]] std::size_t start_of_value(const Node& key) const;
  [[nodiscard]] std::string with_range_replaced(std::size_t begin, std::size_t end,
                                                std::string_view replacement) const;
  [[nodiscard]] std::optional<std::string> without_flow_child(const Child& child) const;
  [[nodiscard]] std::optional<std::string> with_entry_in_flow_mapping(
      const Node& mapping, std::span<const std::string> parents, const DetachedEntry& entry) const;

  std::string_view text_;
  LineIndex lines_{text_};
  BlockLines blocks_{lines_};
};

// Puts `name` in double quotes if `other_key` has them, so that a JSON file stays valid JSON.
[[nodiscard]] std::string quote_like_key(std::string_view other_key, std::string_view name);

}  // namespace tempo_admission::yaml
