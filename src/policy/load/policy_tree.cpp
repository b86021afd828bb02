// Turns YAML into a tree that can be edited, and writes such a tree as YAML again. The writer
// records where the user's file has each node, so that errors in the new text can point there.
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
bool stays_plain(const yaml::Node& scalar) {
  const auto is_harmless = [](char c) {
    return is_letter_or_digit(c) || std::string_view("+-._/~").find(c) != std::string_view::npos;
  };
  return scalar.style() == yaml::ScalarStyle::plain && scalar.text() != "-" &&
         std::ranges::all_of(scalar.text(), is_harmless);
}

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

// Control characters separate the parts, because a policy hardly contains them.
std::string sorted_text(const PolicyTree& tree) {
  std::vector<std::string> parts;
  for (const PolicyTree& child : tree.children)
    parts.push_back(std::string(child.name()) + '\1' + sorted_text(child));
  if (tree.is(yaml::NodeKind::mapping)) std::ranges::sort(parts);
  return std::string(tree.value.text()) + '\2' + joined(parts, "") + '\3';
}

FlatPolicy::FlatPolicy(const PolicyTree& root, Position inherited_at, std::size_t max_bytes)
    : max_bytes_(max_bytes) {
  record_origin(inherited_at);
  write_children(root, /*indent=*/0, inherited_at);
}

// Returns the origin of the last node that starts at or before the position.
Position FlatPolicy::in_file(Position position) const {
  const auto next_origin =
      std::upper_bound(std::next(origins_.begin()), origins_.end(), position,
                       [](Position wanted, const auto& origin) { return wanted < origin.first; });
  return std::prev(next_origin)->second;
}

void FlatPolicy::write_children(const PolicyTree& parent, std::size_t indent,
                                Position parent_origin) {
  for (const auto& child : parent.children) {
    if (text_.size() > max_bytes_) return;
    // The first child of a list's item continues the line of the dash.
    text_.append(indent - (text_.size() - line_start_), ' ');
    write_child(child, indent, parent_origin);
  }
}

// Writes "key: value" for an entry of a mapping, or "- value" for an item of a list. A node from a
// built-in policy has no position in the user's file, so it takes that of its parent.
void FlatPolicy::write_child(const PolicyTree& child, std::size_t indent, Position parent_origin) {
  const auto origin_of = [&](const yaml::Node& node) {
    if (child.rewritten_at.known()) return child.rewritten_at;
    return child.from == PolicyTree::From::file ? node.written_at() : parent_origin;
  };
  record_origin(origin_of(child.key ? child.key : child.value));
  if (child.key) write_leaf(child.key);
  text_ += child.key ? ':' : '-';
  if (child.children.empty()) {
    text_ += ' ';
    record_origin(origin_of(child.value));
    write_leaf(child.value);
    return end_line();
  }
  if (child.key) end_line();
  const bool is_unindented = child.key && child.is(yaml::NodeKind::sequence);
  write_children(child, is_unindented ? indent : indent + 2, origin_of(child.value));
}

void FlatPolicy::write_leaf(const yaml::Node& node) {
  if (node.kind() != yaml::NodeKind::scalar) {
    text_ += node.kind() == yaml::NodeKind::sequence ? "[]" : "{}";
    return;
  }
  if (!node.tag().empty()) text_.append("!<").append(node.tag()).append("> ");
  text_ += stays_plain(node) ? std::string(node.text()) : double_quoted_ascii(node.text());
}

void FlatPolicy::record_origin(Position origin) {
  const auto column = static_cast<std::uint32_t>(text_.size() - line_start_ + 1);
  origins_.emplace_back(Position{.line = line_, .column = column}, origin);
}

void FlatPolicy::end_line() {
  text_ += '\n';
  line_start_ = text_.size();
  ++line_;
}

}  // namespace tempo_admission::policy
