// A user's policy file is merged with a preset (a built-in policy) or with Helm values before it is
// loaded, but errors must still point at the user's own lines.
//
// A PolicyTree is the editable YAML tree in which the merge happens. FlatPolicy writes the merged
// tree as one YAML text for the loader. It records each node's "origin": the position in the user's
// file at which an error in that node is reported.
#include "policy/load/policy_tree.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <string>
#include <vector>

#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/utf8.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/yaml/document.hpp"
#include "tempo_admission/yaml/kinds.hpp"

namespace tempo_admission::policy {
namespace {

// Returns whether the scalar can be written without quotes: it had none, and has only harmless
// characters. Numbers, booleans and null always pass, so they never turn into quoted strings.
bool can_omit_quotes(const yaml::Node& scalar) {
  const auto is_harmless = [](char c) {
    return is_letter_or_digit(c) || std::string_view("+-._/~").find(c) != std::string_view::npos;
  };
  return scalar.style() == yaml::ScalarStyle::plain && scalar.text() != "-" &&
         std::ranges::all_of(scalar.text(), is_harmless);
}

// Returns a double-quoted YAML scalar, with all but printable ASCII escaped.
std::string double_quoted_ascii(std::string_view text) {
  std::string quoted = "\"";
  while (!text.empty()) {
    const auto code_point = first_code_point(text);
    if (code_point.value == '"' || code_point.value == '\\') quoted += '\\';
    if (code_point.value >= ' ' && code_point.value <= '~') {
      quoted += text.front();
    } else {
      const bool is_short = code_point.value <= 0xFFFF;
      quoted += is_short ? "\\u" : "\\U";
      for (int shift = is_short ? 12 : 28; shift >= 0; shift -= 4)
        quoted += "0123456789abcdef"[code_point.value >> shift & 0xFU];
    }
    text.remove_prefix(code_point.length);
  }
  return quoted + '"';
}

// Returns the position in the user's file at which to report an error in the entry's key or value.
Position find_position_in_users_file(const PolicyTree& entry, const yaml::Node& key_or_value,
                                     Position parent_origin) {
  // In Helm values, a built-in `true` replaces a word such as `yes`. Report at the user's word.
  if (entry.replaced_word_at.known()) return entry.replaced_word_at;
  // A preset's node is not in the user's file, so its parent's position is used.
  if (entry.from == PolicyTree::From::preset) return parent_origin;
  return key_or_value.written_at();
}

}  // namespace

const PolicyTree* PolicyTree::find(std::string_view entry) const {
  const auto child = std::ranges::find(children, entry, &PolicyTree::name);
  return child == children.end() ? nullptr : &*child;
}

PolicyTree* PolicyTree::find(std::string_view entry) {
  const auto child = std::ranges::find(children, entry, &PolicyTree::name);
  return child == children.end() ? nullptr : &*child;
}

std::string_view PolicyTree::text_of(std::string_view entry) const {
  const auto* const child = find(entry);
  return child != nullptr ? child->value.text() : std::string_view();
}

// Builds the tree of a YAML node, and marks every node as coming from the file or from a preset.
PolicyTree tree_of(const yaml::Node& root, PolicyTree::From from) {
  PolicyTree tree{.key = yaml::Node(), .value = root, .from = from, .children = {}};
  const bool is_list = tree.is(yaml::NodeKind::sequence);
  for (std::size_t i = 0; i < root.size(); ++i) {
    const auto entry =
        is_list ? yaml::Entry{.key = yaml::Node(), .value = root.item(i)} : root.entry(i);
    tree.children.push_back(tree_of(entry.value, from));
    tree.children.back().key = entry.key;
  }
  return tree;
}

// Two trees that differ only in layout and in the order of their keys get the same string. The
// separators are control characters, because those hardly ever occur in a policy.
std::string sorted_text(const PolicyTree& tree) {
  std::vector<std::string> parts;
  for (const PolicyTree& child : tree.children)
    parts.push_back(std::string(child.name()) + '\1' + sorted_text(child));
  if (tree.is(yaml::NodeKind::mapping)) std::ranges::sort(parts);
  return std::string(tree.value.text()) + '\2' + joined(parts, "") + '\3';
}

std::string flow_text(const PolicyTree& tree) {
  const auto scalar_text = [](const yaml::Node& scalar) {
    const bool is_boolean_for_helm =
        is_one_of(lower_case(scalar.text()), {"y", "yes", "n", "no", "on", "off"});
    return can_omit_quotes(scalar) && scalar.tag().empty() && !is_boolean_for_helm
               ? std::string(scalar.text())
               : double_quoted_ascii(scalar.text());
  };
  const std::string key = tree.key ? scalar_text(tree.key) + ": " : "";
  if (tree.is(yaml::NodeKind::scalar)) return key + scalar_text(tree.value);
  std::vector<std::string> children(tree.children.size());
  std::ranges::transform(tree.children, children.begin(), flow_text);
  return key + (tree.is(yaml::NodeKind::sequence) ? '[' + joined(children) + ']'
                                                  : '{' + joined(children) + '}');
}

// Writes the tree into `text_`. Stops soon after `max_bytes`, because YAML aliases can expand a
// small file into a huge tree.
FlatPolicy::FlatPolicy(const PolicyTree& root, Position root_origin, std::size_t max_bytes)
    : max_bytes_(max_bytes) {
  record_source_position(root_origin);
  write_children(root, /*indent=*/0, root_origin);
}

// Maps a position in the generated YAML (`text_`) back to the user's file, using the last node that
// starts at or before that position. The search starts after the root, so std::prev() is valid.
Position FlatPolicy::in_file(Position position) const {
  const auto next_node = std::upper_bound(
      std::next(node_starts_.begin()), node_starts_.end(), position,
      [](Position target, const NodeStart& start) { return target < start.in_text; });
  return std::prev(next_node)->origin;
}

void FlatPolicy::write_children(const PolicyTree& parent, std::size_t indent,
                                Position parent_origin) {
  for (const auto& child : parent.children) {
    if (text_.size() > max_bytes_) return;
    // Pads the line up to `indent`. The line is usually empty, but may already hold a list item's
    // dash.
    const std::size_t line_length = text_.size() - line_start_;
    text_.append(indent - line_length, ' ');
    write_child(child, indent, parent_origin);
  }
}

// Writes "key: value" for an entry of a mapping, or "- value" for an item of a list.
void FlatPolicy::write_child(const PolicyTree& child, std::size_t indent, Position parent_origin) {
  const auto origin_of = [&](const yaml::Node& node) {
    return find_position_in_users_file(child, node, parent_origin);
  };
  record_source_position(origin_of(child.key ? child.key : child.value));
  if (child.key) write_leaf(child.key);
  text_ += child.key ? ':' : '-';
  if (child.children.empty()) {
    text_ += ' ';
    record_source_position(origin_of(child.value));
    write_leaf(child.value);
    return end_line();
  }
  if (child.key) end_line();
  // The dashes of a list are in the same column as the list's key.
  const bool is_unindented = child.key && child.is(yaml::NodeKind::sequence);
  write_children(child, is_unindented ? indent : indent + 2, origin_of(child.value));
}

// Writes a scalar, an empty list or an empty mapping.
void FlatPolicy::write_leaf(const yaml::Node& node) {
  if (node.kind() != yaml::NodeKind::scalar) {
    text_ += node.kind() == yaml::NodeKind::sequence ? "[]" : "{}";
    return;
  }
  if (!node.tag().empty()) text_.append("!<").append(node.tag()).append("> ");
  text_ += can_omit_quotes(node) ? std::string(node.text()) : double_quoted_ascii(node.text());
}

// Records that errors in the next node written are reported at `origin` in the user's file.
void FlatPolicy::record_source_position(Position origin) {
  const auto column = static_cast<std::uint32_t>(text_.size() - line_start_ + 1);
  node_starts_.push_back({.in_text = {.line = line_, .column = column}, .origin = origin});
}

void FlatPolicy::end_line() {
  text_ += '\n';
  line_start_ = text_.size();
  ++line_;
}

}  // namespace tempo_admission::policy
