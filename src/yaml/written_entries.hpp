// Cuts an entry out of a YAML text, and writes one into it, in block or in flow style. It goes by
// the look of the text, so whoever uses a result must read it again. Lines end with LF.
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
  Node key;  // empty of an item
  Node value;
};

// An entry without its place. Its lines are indented as if the key were in the first column.
struct DetachedEntry {
  std::vector<std::string> comments = {};  // the lines above it
  std::string key = {};                    // as written
  std::string value = {};                  // the rest of the key's line, after the colon
  std::vector<std::string> more = {};      // the lines below it
};

enum class AttachedComments : bool { stay, go };

// `text` must outlive it, and the nodes must be of that text. Each function returns the whole new
// text, or nullopt if the place is written in a way that it does not edit.
class WrittenEntries {
 public:
  explicit WrittenEntries(std::string_view text) : text_(text) {}
  WrittenEntries(const WrittenEntries&) = delete;
  WrittenEntries& operator=(const WrittenEntries&) = delete;

  [[nodiscard]] std::optional<DetachedEntry> copy_of(const Child& entry) const;
  [[nodiscard]] std::string renamed(const Child& entry, std::string_view name) const;
  [[nodiscard]] std::optional<std::string> without(const Child& child,
                                                   AttachedComments comments) const;
  [[nodiscard]] std::optional<std::string> commented_out(const Child& entry,
                                                         const std::string& why) const;

  // These write the entry below new mappings with the names `parents`. The first puts it next to
  // another entry, and the second makes it the value of an entry that has null or {}.
  [[nodiscard]] std::optional<std::string> with_entry_next_to(const Child& sibling,
                                                              std::span<const std::string> parents,
                                                              const DetachedEntry& entry) const;
  [[nodiscard]] std::optional<std::string> with_entry_below(const Child& empty,
                                                            std::span<const std::string> parents,
                                                            const DetachedEntry& entry) const;

 private:
  [[nodiscard]] std::size_t start_of(const Node& node) const {
    return lines_.offset_of(node.written_at());
  }
  [[nodiscard]] bool is_in_flow_style(const Node& collection) const;
  [[nodiscard]] std::size_t end_of_key(const Node& key) const;
  [[nodiscard]] std::size_t start_of_value(const Node& key) const;
  [[nodiscard]] std::string replaced(std::size_t begin, std::size_t end,
                                     std::string_view replacement) const;
  [[nodiscard]] std::optional<std::string> without_flow_child(const Child& child) const;
  [[nodiscard]] std::optional<std::string> with_entry_in_flow_mapping(
      const Node& mapping, std::span<const std::string> parents, const DetachedEntry& entry) const;

  std::string_view text_;
  LineIndex lines_{text_};
  BlockLines blocks_{lines_};
};

// The name in the quotes that `other_key` is written in, so that JSON stays JSON.
[[nodiscard]] std::string with_same_quotes(std::string_view other_key, std::string_view name);

}  // namespace tempo_admission::yaml
