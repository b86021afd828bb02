// A policy as a tree whose nodes come from several files, and as the text of one file. Knows
// nothing of rules.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "tempo_admission/base/position.hpp"
#include "tempo_admission/yaml/document.hpp"
#include "tempo_admission/yaml/kinds.hpp"

namespace tempo_admission::policy {

// At the top of a policy file.
inline constexpr auto policy_keys =
    std::to_array<std::string_view>({"apiVersion",    "kind",           "extends",
                                     "mode",          "namespaceModes", "tempo",
                                     "recognize",     "exempt",         "textLimits",
                                     "severity",      "suppressions",   "retention",
                                     "lossMode",      "workloadMode",   "operatorMode",
                                     "strictUpdates", "ownersConfirm",  "commonAnnotations",
                                     "services",      "tenants",        "configs"});

// Valid while the documents of its nodes live.
struct PolicyTree {
  enum class From : std::uint8_t { preset, file };

  yaml::Node key;  // empty for the root and for the items of a list
  yaml::Node value;
  From from = From::file;
  std::vector<PolicyTree> children;  // replace those of `value`
  Position rewritten_at =
      {};  // where the file has it, if `value` is another spelling from elsewhere

  [[nodiscard]] bool is(yaml::NodeKind kind) const { return value.kind() == kind; }
  [[nodiscard]] std::string_view name() const { return key ? key.text() : std::string_view(); }
  // Returns the first entry with this key, or null.
  [[nodiscard]] const PolicyTree* find(std::string_view entry) const;
  [[nodiscard]] PolicyTree* find(std::string_view entry);
  // Returns the scalar under this key, or "".
  [[nodiscard]] std::string_view text_of(std::string_view entry) const;
};

// Aliases are expanded. Mistakes, such as duplicate keys, are kept for the loader to report.
[[nodiscard]] PolicyTree tree_of(const yaml::Node& root, PolicyTree::From from);

// Equal for two trees that differ only in their layout and in the order of their keys.
[[nodiscard]] std::string sorted_text(const PolicyTree& tree);

// A tree as YAML in block style, without comments.
class FlatPolicy {
 public:
  // Stops soon after `max_bytes`, because aliases can multiply a file's size. Inherited nodes get
  // the position of the nearest node around them that the file has, or else `inherited_at`.
  FlatPolicy(const PolicyTree& root, Position inherited_at, std::size_t max_bytes);

  [[nodiscard]] const std::string& text() const { return text_; }
  // Returns where the file has what is at this position of text().
  [[nodiscard]] Position in_file(Position position) const;

 private:
  void write_children(const PolicyTree& parent, std::size_t indent, Position around);
  void write_child(const PolicyTree& child, std::size_t indent, Position around);
  void write_leaf(const yaml::Node& node);
  void mark(Position origin);
  void end_line();

  std::size_t max_bytes_;
  std::string text_;
  std::uint32_t line_ = 1;
  std::size_t line_start_ = 0;
  std::vector<std::pair<Position, Position>> origins_;  // by position in the text
};

}  // namespace tempo_admission::policy
