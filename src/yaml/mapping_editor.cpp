#include "tempo_admission/yaml/mapping_editor.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "tempo_admission/base/blanks.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/yaml/document.hpp"
#include "tempo_admission/yaml/go_document.hpp"
#include "tempo_admission/yaml/kinds.hpp"
#include "tempo_admission/yaml/scalar.hpp"
#include "tempo_admission/yaml/text_origin.hpp"
#include "tempo_admission/yaml/value.hpp"
#include "yaml/entry_editor.hpp"

namespace tempo_admission::yaml {
namespace {

using NewText = std::optional<std::string>;  // nullopt if the operation failed

Child child_at(const Node& parent, std::size_t index) {
  if (parent.kind() == NodeKind::sequence)
    return {.parent = parent, .key = {}, .value = parent.item(index)};
  const Entry entry = parent.entry(index);
  return {.parent = parent, .key = entry.key, .value = entry.value};
}

std::string name_of_child(const Child& child, std::size_t index) {
  return child.key ? std::string(child.key.text()) : std::to_string(index);
}

std::optional<Child> find_child(const Node& parent, const std::string& name) {
  for (std::size_t i = 0; !parent.is_alias() && i < parent.size(); ++i)
    if (const Child child = child_at(parent, i); name_of_child(child, i) == name) return child;
  return std::nullopt;
}

bool is_null_or_empty(const Node& node) {
  if (node.is_alias()) return false;
  if (node.kind() != NodeKind::scalar) return node.size() == 0;
  return node.style() == ScalarStyle::plain && is_one_of(node.text(), std::array{"", "~", "null"});
}

// The parsed form of the text between two edits. The text must outlive it.
class ParsedEditableText {
 public:
  explicit ParsedEditableText(const std::string& text)
      : editor(text), document_(read_as_go_v2(text)) {}

  // Returns an empty node if the text cannot be parsed.
  [[nodiscard]] Node root() const {
    return document_.outcome() == GoOutcome::accepted ? document_.document().root() : Node();
  }

  // Returns the children along `path`, up to the first one that does not exist.
  [[nodiscard]] std::vector<Child> entries_along_path(const KeyPath& path) const {
    std::vector<Child> children;
    for (Node node = root(); node && children.size() < path.size(); node = children.back().value) {
      const auto next = find_child(node, path[children.size()]);
      if (!next) break;
      children.push_back(*next);
    }
    return children;
  }

  [[nodiscard]] std::optional<Child> find(const KeyPath& path) const {
    const auto children = entries_along_path(path);
    return !children.empty() && children.size() == path.size() ? std::optional(children.back())
                                                               : std::nullopt;
  }

  const EntryEditor editor;

 private:
  GoDocument document_;
};

// The non-null scalars of a document, each with its path. List items get an empty key instead of an
// index, so that an item keeps its path if another one is removed.
using Leaves = std::vector<std::pair<KeyPath, Scalar>>;

void add_leaves(const Value& value, KeyPath& path, Leaves& leaves) {
  if (!std::holds_alternative<Null>(value.scalar)) leaves.emplace_back(path, value.scalar);
  path.emplace_back();
  for (const Value& item : value.items) add_leaves(item, path, leaves);
  for (const Member& member : value.members) {
    path.back() = member.key;
    add_leaves(member.value, path, leaves);
  }
  path.pop_back();
}

// Returns nullopt if the text cannot be parsed.
std::optional<Value> parse_to_value(const std::string& text) {
  const GoDocument parsed = read_as_go_v2(text);
  if (parsed.outcome() != GoOutcome::accepted) return std::nullopt;
  auto value = parsed.document().root() ? to_value(parsed.document().root()) : Value();
  return value ? std::optional(*std::move(value)) : std::nullopt;
}

bool have_same_leaves(const Value& left, const Value& right) {
  const auto leaves_of = [](const Value& value) {
    Leaves leaves;
    KeyPath path;
    add_leaves(value, path, leaves);
    std::ranges::stable_sort(leaves, {}, &Leaves::value_type::first);
    return leaves;
  };
  return leaves_of(left) == leaves_of(right);
}

// Returns the value at `path`, and creates any missing mappings on the way.
Value& find_or_create(Value& value, std::span<const std::string> path) {
  if (path.empty()) return value;
  for (std::size_t i = 0; i < value.items.size(); ++i)
    if (std::to_string(i) == path.front()) return find_or_create(value.items[i], path.subspan(1));
  auto member = std::ranges::find(value.members, path.front(), &Member::key);
  if (member == value.members.end())
    member = value.members.insert(member, {.key = path.front(), .written = {}, .value = {}});
  return find_or_create(member->value, path.subspan(1));
}

// Replaces `text` with the edited `result`, but only if the edit had exactly the intended effect.
// To find that effect, `change` applies the same edit to the parsed values of `text`.
bool apply_edit_if_values_match(std::string& text, NewText result, const auto& change) {
  auto expected = result ? parse_to_value(text) : std::nullopt;
  const auto actual = expected ? parse_to_value(*result) : std::nullopt;
  if (!actual) return false;
  change(*expected);
  if (!have_same_leaves(*expected, *actual)) return false;
  text = *std::move(result);
  return true;
}

// Removes a null or empty entry at `path`, so that its key can be reused. Fails for any other
// value.
NewText text_without_empty_entry(const std::string& text, const KeyPath& path) {
  const ParsedEditableText draft(text);
  const auto found = draft.find(path);
  if (!found) return text;
  if (!is_null_or_empty(found->value)) return std::nullopt;
  return draft.editor.without_child(*found, AttachedComments::keep);
}

// Returns the text with `entry` inserted at `path`. If the path `near` passes through the mapping
// that receives the entry, the entry is placed right after that branch. Otherwise it is placed
// last.
NewText text_with_entry_inserted(const std::string& text, const KeyPath& path,
                                 const DetachedEntry& entry, const KeyPath& near) {
  const ParsedEditableText draft(text);
  const auto children = draft.entries_along_path(path);
  const Node parent = children.empty() ? draft.root() : children.back().value;
  if (!parent || parent.is_alias() || children.size() == path.size()) return std::nullopt;
  const auto parents = std::span(path).subspan(children.size(), path.size() - children.size() - 1);
  if (!children.empty() && children.back().key && is_null_or_empty(parent))
    return draft.editor.with_entry_inserted_under(children.back(), parents, entry);
  if (parent.kind() != NodeKind::mapping || parent.size() == 0) return std::nullopt;
  const auto near_children = draft.entries_along_path(near);
  const auto shared = std::ranges::find(near_children, parent, &Child::parent);
  const Child sibling =
      shared == near_children.end() ? child_at(parent, parent.size() - 1) : *shared;
  return draft.editor.with_entry_inserted_next_to(sibling, parents, entry);
}

// Returns the text without the entry at `path`. Parent collections that become empty are removed
// too, except for the outermost `kept_depth` levels.
NewText text_without_entry_at(std::string text, KeyPath path, std::size_t kept_depth,
                              AttachedComments comments) {
  for (bool is_only_child = true; is_only_child && path.size() > kept_depth; path.pop_back()) {
    NewText shorter;
    {
      const ParsedEditableText draft(text);
      const auto found = draft.find(path);
      if (!found) return std::nullopt;
      is_only_child = found->parent.size() == 1;
      shorter = draft.editor.without_child(*found, std::exchange(comments, AttachedComments::keep));
    }
    if (!shorter) return std::nullopt;
    text = *std::move(shorter);
  }
  return text;
}

NewText text_with_entry_moved(const std::string& text, const KeyPath& from, const KeyPath& to,
                              std::size_t kept_depth) {
  const NewText cleared = text_without_empty_entry(text, to);
  if (!cleared) return std::nullopt;
  const ParsedEditableText draft(*cleared);
  const auto found = draft.find(from);
  if (!found || !found->key) return std::nullopt;
  const bool has_same_parent = std::equal(from.begin(), from.end() - 1, to.begin(), to.end() - 1);
  if (has_same_parent) return draft.editor.with_key_renamed(*found, to.back());
  auto entry = draft.editor.copy_entry(*found);
  if (!entry) return std::nullopt;
  if (from.back() != to.back()) entry->key = quote_like_key(entry->key, to.back());
  const NewText with_both = text_with_entry_inserted(*cleared, to, *entry, from);
  return with_both ? text_without_entry_at(*with_both, from, kept_depth, AttachedComments::remove)
                   : std::nullopt;
}

std::vector<std::string_view> all_lines_of(const LineIndex& lines) {
  std::vector<std::string_view> result;
  for (std::uint32_t number = 1; number <= lines.line_count(); ++number)
    result.push_back(lines.line(number));
  if (!result.empty() && result.back().empty()) result.pop_back();
  return result;
}

// Counts the equal lines at the start of two texts (or, with reverse iterators, at their end), up
// to `limit`. The count stops short where needed, so that the next line of the old text is not
// blank. That line becomes the boundary of an edit, and an edit inside a YAML string must start and
// end within the string's content.
template <class Iterator>
std::size_t count_same_lines(Iterator old_line, Iterator new_line, std::size_t limit) {
  std::size_t count = 0;
  for (std::size_t index = 0; index <= limit; ++index, ++old_line, ++new_line) {
    if (!without_blanks_around(*old_line).empty()) count = index;
    if (*old_line != *new_line) break;
  }
  return count;
}

bool find_key_below(const Node& node, const Node& key, KeyPath& path) {
  constexpr std::size_t max_depth = ConversionLimits().max_depth;
  for (std::size_t i = 0; !node.is_alias() && i < node.size() && path.size() < max_depth; ++i) {
    const Child child = child_at(node, i);
    path.push_back(name_of_child(child, i));
    if (child.key == key || find_key_below(child.value, key, path)) return true;
    path.pop_back();
  }
  return false;
}

}  // namespace

std::optional<KeyPath> path_to_key(const Node& root, const Node& key) {
  KeyPath path;
  return root && key && find_key_below(root, key, path) ? std::optional(path) : std::nullopt;
}

MappingEditor::MappingEditor(const LineIndex& document, KeyPath mapping)
    : document_(document), mapping_(std::move(mapping)) {
  for (const std::string_view line : all_lines_of(document)) text_.append(line) += '\n';
}

KeyPath MappingEditor::absolute_path(const KeyPath& path) const {
  KeyPath result = mapping_;
  result.insert(result.end(), path.begin(), path.end());
  return result;
}

bool MappingEditor::move(const KeyPath& from, const KeyPath& to) {
  auto result =
      text_with_entry_moved(text_, absolute_path(from), absolute_path(to), mapping_.size());
  return apply_edit_if_values_match(text_, std::move(result), [&](Value& root) {
    Value moved = std::exchange(find_or_create(root, absolute_path(from)), {});
    find_or_create(root, absolute_path(to)) = std::move(moved);
  });
}

bool MappingEditor::add(const KeyPath& to, const std::string& value, const KeyPath& near) {
  const bool is_json = without_blanks_around(text_).starts_with('{');
  const std::string_view quote = is_json ? "\"" : "";
  const DetachedEntry entry{.key = quote_like_key(quote, to.back()),
                            .value = ' ' + quote_like_key(quote, value)};
  NewText result = text_without_empty_entry(text_, absolute_path(to));
  if (result)
    result = text_with_entry_inserted(*result, absolute_path(to), entry, absolute_path(near));
  return apply_edit_if_values_match(text_, std::move(result), [&](Value& root) {
    find_or_create(root, absolute_path(to)).scalar = value;
  });
}

bool MappingEditor::remove(const KeyPath& path) {
  auto result =
      text_without_entry_at(text_, absolute_path(path), mapping_.size(), AttachedComments::keep);
  return apply_edit_if_values_match(text_, std::move(result), [&](Value& root) {
    find_or_create(root, absolute_path(path)) = {};
  });
}

bool MappingEditor::comment_out(const KeyPath& path, const std::string& reason) {
  const std::string before = text_;
  const ParsedEditableText draft(before);
  const auto found = draft.find(absolute_path(path));
  return found && found->key &&
         apply_edit_if_values_match(
             text_, draft.editor.with_entry_commented_out(*found, reason),
             [&](Value& root) { find_or_create(root, absolute_path(path)) = {}; });
}

// The edit replaces whole lines. Both the old and the new range have at least one line.
std::optional<Edit> MappingEditor::edit(const TextOrigin& origin) const {
  const LineIndex result(text_);
  const auto before = all_lines_of(document_);
  const auto after = all_lines_of(result);
  if (before == after || before.empty() || after.empty() || has_foreign_line_end(text_))
    return std::nullopt;
  const auto shorter = std::min(before.size(), after.size());
  const auto head = count_same_lines(before.begin(), after.begin(), shorter - 1);
  const auto tail = count_same_lines(before.rbegin(), after.rbegin(), shorter - head - 1);
  std::string lines;
  for (const std::string_view line : std::span(after).subspan(head, after.size() - head - tail))
    lines.append(line.empty() ? 0 : origin.columns, ' ').append(line) += '\n';
  lines.pop_back();
  const Position end = document_.end_of_line(static_cast<std::uint32_t>(before.size() - tail));
  return Edit{.begin = {origin.lines + static_cast<std::uint32_t>(head) + 1, 1},
              .end = {origin.lines + end.line, origin.columns + end.column},
              .replacement = std::move(lines),
              .may_have_secrets = true};
}

}  // namespace tempo_admission::yaml
