// Holds a policy as a tree whose nodes come from the user's file or from a preset (a built-in
// policy), and writes it as the text of one file. Knows nothing of rules.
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
  From from = From::file;
  std::vector<PolicyTree> children;  // These replace the children of `value`.
  // A value may be respelt, as when Helm's `yes` becomes `true`. This is then the position of the
  // original word in the user's file.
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

// Returns a text that is equal for two trees that differ only in their layout and in the order of
// their keys.
[[nodiscard]] std::string sorted_text(const PolicyTree& tree);

// Writes a tree as YAML in block style, without comments, and maps positions in that text back to
// the user's file.
class FlatPolicy {
 public:
  // Stops soon after `max_bytes`, because aliases can multiply a file's size. A node from a preset
  // gets the position of the nearest node around it that the file has, or else `root_origin`.
  FlatPolicy(const PolicyTree& root, Position root_origin, std::size_t max_bytes);

  [[nodiscard]] const std::string& text() const { return text_; }
  // Translates a position in text() to the position of the same node in the user's file.
  [[nodiscard]] Position in_file(Position position) const;

 private:
  struct NodeStart {
    Position in_text;
    Position origin;  // This is the position in the user's file.
  };

  void write_children(const PolicyTree& parent, std::size_t indent, Position parent_origin);
  void write_child(const PolicyTree& child, std::size_t indent, Position parent_origin);
  void write_leaf(const yaml::Node& node);
  void record_origin(Position origin);
  void end_line();

  std::size_t max_bytes_;
  std::string text_;
  std::uint32_t line_ = 1;
  std::size_t line_start_ = 0;
  std::vector<NodeStart> node_starts_;  // These are in the order of text_.
};

}  // namespace tempo_admission::policy
