// A user's policy file is merged with a preset (a built-in policy) or with Helm values before it is
// loaded. The merge happens in a PolicyTree. FlatPolicy then writes the tree as one YAML text for
// the loader, and lets the loader's errors point at the user's own lines.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/base/position.hpp"
#include "tempo_admission/yaml/document.hpp"
#include "tempo_admission/yaml/kinds.hpp"

namespace tempo_admission::policy {

// These keys are allowed at the top of a policy file.
inline constexpr auto policy_keys =
    std::to_array<std::string_view>({"apiVersion",    "kind",           "extends",
                                     "mode",          "namespaceModes", "tempo",
                                     "recognize",     "exempt",         "textLimits",
                                     "severity",      "suppressions",   "retention",
                                     "lossMode",      "workloadMode",   "operatorMode",
                                     "strictUpdates", "ownersConfirm",  "commonAnnotations",
                                     "services",      "tenants",        "configs"});

// A PolicyTree is a YAML node whose children can be edited. It is valid while the documents of its
// nodes live.
struct PolicyTree {
  enum class From : std::uint8_t { preset, file };

  yaml::Node key;  // The root and the items of a list have an empty key.
  yaml::Node value;
  // Whether the user wrote this node. Only such a node has a position in the user's file.
  From from = From::file;
  // The entries of a mapping or the items of a list, after any edits. The original children inside
  // `value` are ignored.
  std::vector<PolicyTree> children;
  // In Helm values, a word such as `yes` is replaced by the constant `true`. This member then keeps
  // the position of the user's word.
  Position replaced_word_at = Position();

  [[nodiscard]] bool is(yaml::NodeKind kind) const { return value.kind() == kind; }
  [[nodiscard]] std::string_view name() const { return key ? key.text() : std::string_view(); }
  // Returns the first entry with this key, or null.
  [[nodiscard]] const PolicyTree* find(std::string_view entry) const;
  [[nodiscard]] PolicyTree* find(std::string_view entry);
  // Returns the scalar under this key, or "".
  [[nodiscard]] std::string_view text_of(std::string_view entry) const;
};

// Builds the tree of a YAML node, with its aliases expanded. Mistakes, such as duplicate keys, are
// kept for the loader to report.
[[nodiscard]] PolicyTree tree_of(const yaml::Node& root, PolicyTree::From from);

// Returns a canonical string for comparing trees. Layout and the order of keys do not affect it.
[[nodiscard]] std::string sorted_text(const PolicyTree& tree);

// Returns the tree as one line of flow-style YAML, quoted so that Helm and this program read the
// same values from it.
[[nodiscard]] std::string flow_text(const PolicyTree& tree);

// Writes a tree as YAML in block style, without comments, and maps positions in that text back to
// the user's file.
class FlatPolicy {
 public:
  // Writes the tree. Stops soon after `max_bytes`, because aliases can multiply a file's size.
  //
  // Each node gets an "origin": the position in the user's file at which its errors are reported. A
  // node from a preset takes its parent's origin. The root's origin is `root_origin`.
  FlatPolicy(const PolicyTree& root, Position root_origin, std::size_t max_bytes);

  [[nodiscard]] const std::string& text() const { return text_; }
  // Maps a position in text() to the corresponding position in the user's file.
  [[nodiscard]] Position in_file(Position position) const;

 private:
  struct NodeStart {
    Position in_text;
    Position origin;  // The position in the user's file.
  };

  void write_children(const PolicyTree& parent, std::size_t indent, Position parent_origin);
  void write_child(const PolicyTree& child, std::size_t indent, Position parent_origin);
  void write_leaf(const yaml::Node& node);
  void record_source_position(Position origin);
  void end_line();

  std::size_t max_bytes_;
  std::string text_;
  std::uint32_t line_ = 1;              // The number of the line that is being written.
  std::size_t line_start_ = 0;          // The offset of the current line in text_.
  std::vector<NodeStart> node_starts_;  // Sorted by their position in text_.
};

}  // namespace tempo_admission::policy
