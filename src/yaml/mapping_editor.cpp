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
#include "yaml/written_entries.hpp"

namespace tempo_admission::yaml {
namespace {

using NewText = std::optional<std::string>;  // nullopt: a step has failed

Child child_at(const Node& parent, std::size_t index) {
  if (parent.kind() == NodeKind::sequence)
    return {.parent = parent, .key = {}, .value = parent.item(index)};
  const Entry entry = parent.entry(index);
  return {.parent = parent, .key = entry.key, .value = entry.value};
}

std::string name_of_child(const Child& child, std::size_t index) {
  return child.key ? std::string(child.key.text()) : std::to_string(index);
}

std::optional<Child> child_named(const Node& parent, const std::string& name) {
  for (std::size_t i = 0; !parent.is_alias() && i < parent.size(); ++i)
    if (const Child child = child_at(parent, i); name_of_child(child, i) == name) return child;
  return std::nullopt;
}

bool holds_nothing(const Node& node) {
  if (node.is_alias()) return false;
  if (node.kind() != NodeKind::scalar) return node.size() == 0;
  return node.style() == ScalarStyle::plain && is_one_of(node.text(), std::array{"", "~", "null"});
}

// A text between two steps. It borrows the text.
class Draft {
 public:
  explicit Draft(const std::string& text) : written(text), document_(read_as_go_v2(text)) {}

  // Empty if the text cannot be read.
  [[nodiscard]] Node root() const {
    return document_.outcome() == GoOutcome::accepted ? document_.document().root() : Node();
  }

  // The children on the path, as far as they are there.
  [[nodiscard]] std::vector<Child> way_to(const KeyPath& path) const {
    std::vector<Child> way;
    for (Node at = root(); at && way.size() < path.size(); at = way.back().value) {
      const auto next = child_named(at, path[way.size()]);
      if (!next) break;
      way.push_back(*next);
    }
    return way;
  }

  [[nodiscard]] std::optional<Child> find(const KeyPath& path) const {
    const auto way = way_to(path);
    return !way.empty() && way.size() == path.size() ? std::optional(way.back()) : std::nullopt;
  }

  const WrittenEntries written;

 private:
  GoDocument document_;
};

// The scalars of a document that are not null, each with its path. All items of a list have the
// list's path and one empty key, so that an item keeps its path if another one is removed.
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

// nullopt if the text cannot be read.
std::optional<Value> value_of_text(const std::string& text) {
  const GoDocument read = read_as_go_v2(text);
  if (read.outcome() != GoOutcome::accepted) return std::nullopt;
  auto value = read.document().root() ? to_value(read.document().root()) : Value();
  return value ? std::optional(*std::move(value)) : std::nullopt;
}

bool have_same_leaves(const Value& one, const Value& other) {
  const auto leaves_of = [](const Value& value) {
    Leaves leaves;
    KeyPath path;
    add_leaves(value, path, leaves);
    std::ranges::stable_sort(leaves, {}, &Leaves::value_type::first);
    return leaves;
  };
  return leaves_of(one) == leaves_of(other);
}

// Mappings that are missing are made.
Value& made_at(Value& value, std::span<const std::string> path) {
  if (path.empty()) return value;
  for (std::size_t i = 0; i < value.items.size(); ++i)
    if (std::to_string(i) == path.front()) return made_at(value.items[i], path.subspan(1));
  auto member = std::ranges::find(value.members, path.front(), &Member::key);
  if (member == value.members.end())
    member = value.members.insert(member, {.key = path.front(), .written = {}, .value = {}});
  return made_at(member->value, path.subspan(1));
}

// Replaces `text` with `result`, if that has the values which `change` makes of those of `text`.
bool take_if_meant(std::string& text, NewText result, const auto& change) {
  auto meant = result ? value_of_text(text) : std::nullopt;
  const auto found = meant ? value_of_text(*result) : std::nullopt;
  if (!found) return false;
  change(*meant);
  if (!have_same_leaves(*meant, *found)) return false;
  text = *std::move(result);
  return true;
}

// An entry that holds nothing makes room for another one with its key.
NewText with_room_at(const std::string& text, const KeyPath& path) {
  const Draft draft(text);
  const auto found = draft.find(path);
  if (!found) return text;
  if (!holds_nothing(found->value)) return std::nullopt;
  return draft.written.without(*found, AttachedComments::stay);
}

// In a mapping that is also on the path `near`, the entry follows the one that leads there.
NewText with_entry_at(const std::string& text, const KeyPath& path, const DetachedEntry& entry,
                      const KeyPath& near) {
  const Draft draft(text);
  const auto way = draft.way_to(path);
  const Node holder = way.empty() ? draft.root() : way.back().value;
  if (!holder || holder.is_alias() || way.size() == path.size()) return std::nullopt;
  const auto parents = std::span(path).subspan(way.size(), path.size() - way.size() - 1);
  if (!way.empty() && way.back().key && holds_nothing(holder))
    return draft.written.with_entry_below(way.back(), parents, entry);
  if (holder.kind() != NodeKind::mapping || holder.size() == 0) return std::nullopt;
  const auto other_way = draft.way_to(near);
  const auto shared = std::ranges::find(other_way, holder, &Child::parent);
  const Child sibling = shared == other_way.end() ? child_at(holder, holder.size() - 1) : *shared;
  return draft.written.with_entry_next_to(sibling, parents, entry);
}

// The collections that are left empty go as well, except the first `kept` ones of the path.
NewText without_child_at(std::string text, KeyPath path, std::size_t kept,
                         AttachedComments comments) {
  for (bool is_only_child = true; is_only_child && path.size() > kept; path.pop_back()) {
    NewText shorter;
    {
      const Draft draft(text);
      const auto found = draft.find(path);
      if (!found) return std::nullopt;
      is_only_child = found->parent.size() == 1;
      shorter = draft.written.without(*found, std::exchange(comments, AttachedComments::stay));
    }
    if (!shorter) return std::nullopt;
    text = *std::move(shorter);
  }
  return text;
}

NewText with_child_moved(const std::string& text, const KeyPath& from, const KeyPath& to,
                         std::size_t kept) {
  const NewText with_room = with_room_at(text, to);
  if (!with_room) return std::nullopt;
  const Draft draft(*with_room);
  const auto found = draft.find(from);
  if (!found || !found->key) return std::nullopt;
  const bool has_same_parent = std::equal(from.begin(), from.end() - 1, to.begin(), to.end() - 1);
  if (has_same_parent) return draft.written.renamed(*found, to.back());
  auto entry = draft.written.copy_of(*found);
  if (!entry) return std::nullopt;
  if (from.back() != to.back()) entry->key = with_same_quotes(entry->key, to.back());
  const NewText with_both = with_entry_at(*with_room, to, *entry, from);
  return with_both ? without_child_at(*with_both, from, kept, AttachedComments::go) : std::nullopt;
}

std::vector<std::string_view> all_lines_of(const LineIndex& lines) {
  std::vector<std::string_view> all;
  for (std::uint32_t number = 1; number <= lines.line_count(); ++number)
    all.push_back(lines.line(number));
  if (!all.empty() && all.back().empty()) all.pop_back();
  return all;
}

// How many lines two texts share at their start, or at their end, but at most `limit`. The line
// after those is not blank in the old text: an edit of a string must start and end in its content.
template <class Iterator>
std::size_t count_same_lines(Iterator old_line, Iterator new_line, std::size_t limit) {
  std::size_t count = 0;
  for (std::size_t at = 0; at <= limit; ++at, ++old_line, ++new_line) {
    if (!without_blanks_around(*old_line).empty()) count = at;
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

KeyPath MappingEditor::from_root(const KeyPath& path) const {
  KeyPath whole = mapping_;
  whole.insert(whole.end(), path.begin(), path.end());
  return whole;
}

bool MappingEditor::move(const KeyPath& from, const KeyPath& to) {
  auto result = with_child_moved(text_, from_root(from), from_root(to), mapping_.size());
  return take_if_meant(text_, std::move(result), [&](Value& all) {
    Value moved = std::exchange(made_at(all, from_root(from)), {});
    made_at(all, from_root(to)) = std::move(moved);
  });
}

bool MappingEditor::add(const KeyPath& to, const std::string& value, const KeyPath& near) {
  const bool is_json = without_blanks_around(text_).starts_with('{');
  const std::string_view quote = is_json ? "\"" : "";
  const DetachedEntry entry{.key = with_same_quotes(quote, to.back()),
                            .value = ' ' + with_same_quotes(quote, value)};
  NewText result = with_room_at(text_, from_root(to));
  if (result) result = with_entry_at(*result, from_root(to), entry, from_root(near));
  return take_if_meant(text_, std::move(result),
                       [&](Value& all) { made_at(all, from_root(to)).scalar = value; });
}

bool MappingEditor::remove(const KeyPath& path) {
  auto result = without_child_at(text_, from_root(path), mapping_.size(), AttachedComments::stay);
  return take_if_meant(text_, std::move(result),
                       [&](Value& all) { made_at(all, from_root(path)) = {}; });
}

bool MappingEditor::comment_out(const KeyPath& path, const std::string& why) {
  const std::string before = text_;
  const Draft draft(before);
  const auto found = draft.find(from_root(path));
  return found && found->key &&
         take_if_meant(text_, draft.written.commented_out(*found, why),
                       [&](Value& all) { made_at(all, from_root(path)) = {}; });
}

// It replaces whole lines, and at least one on each side.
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
