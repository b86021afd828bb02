#include "yaml/entry_editor.hpp"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/base/blanks.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/yaml/document.hpp"
#include "tempo_admission/yaml/kinds.hpp"

namespace tempo_admission::yaml {
namespace {

constexpr std::size_t columns_per_level = 2;

// Returns the offset of the quote that closes the one at `offset`. An escaped single quote ('') is
// treated as closing the scalar and opening another.
std::size_t find_closing_quote(std::string_view text, std::size_t offset) {
  const char quote = text[offset];
  for (++offset; offset < text.size() && text[offset] != quote; ++offset)
    if (quote == '"' && text[offset] == '\\') ++offset;
  return offset;
}

// Returns the offset of the next of `characters` outside quotes, or the size of `text` if none
// follows.
std::size_t find_unquoted(std::string_view text, std::size_t offset, std::string_view characters) {
  constexpr std::string_view before_scalar = " \t\n{[,:'";
  for (; offset < text.size(); ++offset) {
    const char previous = offset == 0 ? ' ' : text[offset - 1];
    const bool is_quote = text[offset] == '"' || text[offset] == '\'';
    const bool is_in_word = text[offset] == '#' && !is_blank_or_break(previous);
    if (is_quote && before_scalar.find(previous) != std::string_view::npos)
      offset = find_closing_quote(text, offset);
    else if (characters.find(text[offset]) != std::string_view::npos && !is_in_word)
      return offset;
  }
  return text.size();
}

// Returns the line's comment including its '#', or an empty string.
std::string_view comment_in_line(std::string_view line) {
  return line.substr(find_unquoted(line, 0, "#"));
}

// Returns the offset of the comma or bracket that ends a child of a flow collection, or nullopt if
// a comment comes first.
std::optional<std::size_t> find_flow_child_end(std::string_view text, std::size_t start) {
  constexpr std::string_view characters = "{}[],#";
  std::size_t depth = 0;
  for (auto offset = find_unquoted(text, start, characters);
       offset < text.size() && text[offset] != '#';
       offset = find_unquoted(text, offset + 1, characters)) {
    if (text[offset] == '{' || text[offset] == '[')
      ++depth;
    else if (depth == 0)
      return offset;
    else if (text[offset] != ',')
      --depth;
  }
  return std::nullopt;
}

std::string indented_line(std::size_t indent, std::string_view line) {
  return line.empty() ? "\n" : std::string(indent, ' ').append(line) + '\n';
}

std::string format_block_entry(std::span<const std::string> parents, const DetachedEntry& entry,
                               std::size_t indent) {
  std::string text;
  for (const std::string& name : parents) {
    text += indented_line(indent, name + ':');
    indent += columns_per_level;
  }
  for (const std::string& comment : entry.comments) text += indented_line(indent, comment);
  text += indented_line(indent, entry.key + ':' + entry.value);
  for (const std::string& line : entry.continuation_lines) text += indented_line(indent, line);
  return text;
}

// Formats the entry for a flow mapping, as in "a: {b: 1}" for the parent "a". Its comments are
// omitted.
std::string format_flow_entry(std::span<const std::string> parents, const DetachedEntry& entry) {
  std::string text;
  for (const std::string& name : parents) text += quote_like_key(entry.key, name) + ": {";
  const std::string_view line = entry.value;
  const auto value = without_blanks_around(line.substr(0, find_unquoted(line, 0, "#")));
  return text + entry.key + ": " + std::string(value) + std::string(parents.size(), '}');
}

}  // namespace

std::string quote_like_key(std::string_view other_key, std::string_view name) {
  return other_key.starts_with('"') ? in_quotes(name, '"') : std::string(name);
}

bool EntryEditor::is_in_flow_style(const Node& collection) const {
  return text_.substr(start_of(collection), 1).find_first_of("{[") == 0;
}

std::size_t EntryEditor::end_of_key(const Node& key) const {
  const auto start = start_of(key);
  const auto end = key.style() == ScalarStyle::plain ? start + key.text().size()
                                                     : find_closing_quote(text_, start) + 1;
  return std::min(end, text_.size());
}

// Returns the offset right after the key's colon.
std::size_t EntryEditor::start_of_value(const Node& key) const {
  return std::min(text_.find(':', end_of_key(key)), text_.size() - 1) + 1;
}

std::string EntryEditor::with_range_replaced(std::size_t begin, std::size_t end,
                                             std::string_view replacement) const {
  return std::string(text_).replace(begin, end - begin, replacement);
}

std::optional<DetachedEntry> EntryEditor::copy_entry(const Child& entry) const {
  const auto key = start_of(entry.key);
  const auto value = start_of_value(entry.key);
  DetachedEntry copy{.key = std::string(text_.substr(key, end_of_key(entry.key) - key))};
  if (is_in_flow_style(entry.parent)) {
    const auto end = find_flow_child_end(text_, value);
    if (!end) return std::nullopt;
    copy.value = ' ' + std::string(without_blanks_around(text_.substr(value, *end - value)));
    return copy;
  }
  const auto block = blocks_.entry_at(entry.key.written_at());
  if (!block) return std::nullopt;
  copy.value = text_.substr(value, text_.find('\n', value) - value);
  for (auto number = block->first_comment; number <= block->last; ++number) {
    auto line = lines_.line(number);
    line.remove_prefix(std::min(indent_of(line), block->indent));
    if (number < block->first) copy.comments.emplace_back(line);
    if (number > block->first) copy.continuation_lines.emplace_back(line);
  }
  return copy;
}

std::string EntryEditor::with_key_renamed(const Child& entry, std::string_view name) const {
  const auto start = start_of(entry.key);
  return with_range_replaced(start, end_of_key(entry.key),
                             quote_like_key(text_.substr(start), name));
}

// Removes a child of a {...} or [...] collection, with the comma after it. For the last child, the
// comma before it is removed.
std::optional<std::string> EntryEditor::without_flow_child(const Child& child) const {
  const auto start = start_of(child.key ? child.key : child.value);
  const auto end = find_flow_child_end(text_, start);
  if (!end) return std::nullopt;
  if (text_[*end] == ',')
    return with_range_replaced(start, text_.find_first_not_of(all_blanks, *end + 1), "");
  const auto before = without_blanks_behind(text_.substr(0, start));
  return with_range_replaced(before.ends_with(',') ? before.size() - 1 : start,
                             without_blanks_behind(text_.substr(0, *end)).size(), "");
}

std::optional<std::string> EntryEditor::without_child(const Child& child,
                                                      AttachedComments comments) const {
  if (is_in_flow_style(child.parent)) return without_flow_child(child);
  const auto line = child.value.written_at().line;
  const auto block = child.key ? blocks_.entry_at(child.key.written_at())
                               : BlockEntry{.first = line, .last = line, .first_comment = line};
  if (!block) return std::nullopt;
  const auto end = lines_.offset_of_line(block->last + 1);
  if (comments == AttachedComments::remove)
    return with_range_replaced(lines_.offset_of_line(block->first_comment), end, "");
  std::string kept_comments;
  for (auto number = block->first; number <= block->last; ++number)
    if (const auto comment = comment_in_line(lines_.line(number)); !comment.empty())
      kept_comments += indented_line(indent_of(lines_.line(number)), comment);
  return with_range_replaced(lines_.offset_of_line(block->first), end, kept_comments);
}

std::optional<std::string> EntryEditor::with_entry_commented_out(const Child& entry,
                                                                 const std::string& reason) const {
  if (is_in_flow_style(entry.parent)) return std::nullopt;
  auto edits = blocks_.comment_out({{.key = entry.key.written_at(), .why = reason}}).front();
  if (edits.empty()) return std::nullopt;
  std::ranges::sort(edits, {}, &Edit::begin);
  std::string text;
  std::size_t copied_bytes = 0;
  for (const Edit& edit : edits) {
    text.append(text_.substr(copied_bytes, lines_.offset_of(edit.begin) - copied_bytes)) +=
        edit.replacement;
    copied_bytes = lines_.offset_of(edit.end);
  }
  return text.append(text_.substr(copied_bytes));
}

// Inserts `entry` as the first entry. Its comments are put above the line with the opening brace.
std::optional<std::string> EntryEditor::with_entry_in_flow_mapping(
    const Node& mapping, std::span<const std::string> parents, const DetachedEntry& entry) const {
  if (!entry.continuation_lines.empty()) return std::nullopt;
  const auto inside = start_of(mapping) + 1;
  const auto blanks = text_.substr(inside, text_.find_first_not_of(all_blanks, inside) - inside);
  std::string entry_text = std::string(blanks) + format_flow_entry(parents, entry);
  if (mapping.size() > 0) entry_text += blanks.empty() ? ", " : ",";
  const auto line = mapping.written_at().line;
  const auto indent = indent_of(lines_.line(line));
  std::string comments;
  for (const std::string& comment : entry.comments) comments += indented_line(indent, comment);
  if (const auto trailing_comment = comment_in_line(entry.value); !trailing_comment.empty())
    comments += indented_line(indent, trailing_comment);
  return with_range_replaced(inside, inside, entry_text)
      .insert(lines_.offset_of_line(line), comments);
}

std::optional<std::string> EntryEditor::with_entry_inserted_next_to(
    const Child& sibling, std::span<const std::string> parents, const DetachedEntry& entry) const {
  if (is_in_flow_style(sibling.parent))
    return with_entry_in_flow_mapping(sibling.parent, parents, entry);
  const auto block = blocks_.entry_at(sibling.key.written_at());
  if (!block) return std::nullopt;
  const auto end = lines_.offset_of_line(block->last + 1);
  return with_range_replaced(end, end, format_block_entry(parents, entry, block->indent));
}

std::optional<std::string> EntryEditor::with_entry_inserted_under(
    const Child& empty_entry, std::span<const std::string> parents,
    const DetachedEntry& entry) const {
  if (is_in_flow_style(empty_entry.parent))
    return empty_entry.value.kind() == NodeKind::mapping
               ? with_entry_in_flow_mapping(empty_entry.value, parents, entry)
               : std::nullopt;
  const auto [line, column] = empty_entry.key.written_at();
  const auto comment = comment_in_line(lines_.line(line));
  return with_range_replaced(
      start_of_value(empty_entry.key), lines_.offset_of_line(line + 1),
      indented_line(1, comment) +
          format_block_entry(parents, entry, column - 1 + columns_per_level));
}

}  // namespace tempo_admission::yaml
