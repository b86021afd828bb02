#include "yaml/written_entries.hpp"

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

// The offset of the quote that closes the one at `at`. Two single quotes close and open again.
std::size_t closing_quote(std::string_view text, std::size_t at) {
  const char quote = text[at];
  for (++at; at < text.size() && text[at] != quote; ++at)
    if (quote == '"' && text[at] == '\\') ++at;
  return at;
}

// The next sign from `at` on that is not in a quoted scalar; the text's size if there is none.
std::size_t next_unquoted(std::string_view text, std::size_t at, std::string_view signs) {
  constexpr std::string_view before_scalar = " \t\n{[,:'";
  for (; at < text.size(); ++at) {
    const char before = at == 0 ? ' ' : text[at - 1];
    const bool is_quote = text[at] == '"' || text[at] == '\'';
    const bool is_in_word = text[at] == '#' && !is_blank_or_break(before);
    if (is_quote && before_scalar.find(before) != std::string_view::npos)
      at = closing_quote(text, at);
    else if (signs.find(text[at]) != std::string_view::npos && !is_in_word)
      return at;
  }
  return text.size();
}

// From its '#' on; empty if the line has none.
std::string_view comment_in_line(std::string_view line) {
  return line.substr(next_unquoted(line, 0, "#"));
}

// The comma or bracket that ends a child of a flow collection; nullopt if a comment comes first.
std::optional<std::size_t> end_in_flow(std::string_view text, std::size_t start) {
  constexpr std::string_view signs = "{}[],#";
  std::size_t depth = 0;
  for (auto at = next_unquoted(text, start, signs); at < text.size() && text[at] != '#';
       at = next_unquoted(text, at + 1, signs)) {
    if (text[at] == '{' || text[at] == '[')
      ++depth;
    else if (depth == 0)
      return at;
    else if (text[at] != ',')
      --depth;
  }
  return std::nullopt;
}

std::string at_column(std::size_t indent, std::string_view line) {
  return line.empty() ? "\n" : std::string(indent, ' ').append(line) + '\n';
}

std::string in_block_style(std::span<const std::string> parents, const DetachedEntry& entry,
                           std::size_t indent) {
  std::string text;
  for (const std::string& name : parents) {
    text += at_column(indent, name + ':');
    indent += columns_per_level;
  }
  for (const std::string& comment : entry.comments) text += at_column(indent, comment);
  text += at_column(indent, entry.key + ':' + entry.value);
  for (const std::string& line : entry.more) text += at_column(indent, line);
  return text;
}

// Without the entry's comments.
std::string in_flow_style(std::span<const std::string> parents, const DetachedEntry& entry) {
  std::string text;
  for (const std::string& name : parents) text += with_same_quotes(entry.key, name) + ": {";
  const std::string_view line = entry.value;
  const auto value = without_blanks_around(line.substr(0, next_unquoted(line, 0, "#")));
  return text + entry.key + ": " + std::string(value) + std::string(parents.size(), '}');
}

}  // namespace

std::string with_same_quotes(std::string_view other_key, std::string_view name) {
  return other_key.starts_with('"') ? in_quotes(name, '"') : std::string(name);
}

bool WrittenEntries::is_in_flow_style(const Node& collection) const {
  return text_.substr(start_of(collection), 1).find_first_of("{[") == 0;
}

std::size_t WrittenEntries::end_of_key(const Node& key) const {
  const auto start = start_of(key);
  const auto end = key.style() == ScalarStyle::plain ? start + key.text().size()
                                                     : closing_quote(text_, start) + 1;
  return std::min(end, text_.size());
}

// This is the offset after the colon.
std::size_t WrittenEntries::start_of_value(const Node& key) const {
  return std::min(text_.find(':', end_of_key(key)), text_.size() - 1) + 1;
}

std::string WrittenEntries::replaced(std::size_t begin, std::size_t end,
                                     std::string_view replacement) const {
  return std::string(text_).replace(begin, end - begin, replacement);
}

std::optional<DetachedEntry> WrittenEntries::copy_of(const Child& entry) const {
  const auto key = start_of(entry.key);
  const auto value = start_of_value(entry.key);
  DetachedEntry copy{.key = std::string(text_.substr(key, end_of_key(entry.key) - key))};
  if (is_in_flow_style(entry.parent)) {
    const auto end = end_in_flow(text_, value);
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
    if (number > block->first) copy.more.emplace_back(line);
  }
  return copy;
}

std::string WrittenEntries::renamed(const Child& entry, std::string_view name) const {
  const auto start = start_of(entry.key);
  return replaced(start, end_of_key(entry.key), with_same_quotes(text_.substr(start), name));
}

// The comma after the child goes with it, or else the comma before it.
std::optional<std::string> WrittenEntries::without_flow_child(const Child& child) const {
  const auto start = start_of(child.key ? child.key : child.value);
  const auto end = end_in_flow(text_, start);
  if (!end) return std::nullopt;
  if (text_[*end] == ',') return replaced(start, text_.find_first_not_of(all_blanks, *end + 1), "");
  const auto before = without_blanks_behind(text_.substr(0, start));
  return replaced(before.ends_with(',') ? before.size() - 1 : start,
                  without_blanks_behind(text_.substr(0, *end)).size(), "");
}

std::optional<std::string> WrittenEntries::without(const Child& child,
                                                   AttachedComments comments) const {
  if (is_in_flow_style(child.parent)) return without_flow_child(child);
  const auto line = child.value.written_at().line;
  const auto block = child.key ? blocks_.entry_at(child.key.written_at())
                               : BlockEntry{.first = line, .last = line, .first_comment = line};
  if (!block) return std::nullopt;
  const auto end = lines_.offset_of_line(block->last + 1);
  if (comments == AttachedComments::go)
    return replaced(lines_.offset_of_line(block->first_comment), end, "");
  std::string kept;
  for (auto number = block->first; number <= block->last; ++number)
    if (const auto comment = comment_in_line(lines_.line(number)); !comment.empty())
      kept += at_column(indent_of(lines_.line(number)), comment);
  return replaced(lines_.offset_of_line(block->first), end, kept);
}

std::optional<std::string> WrittenEntries::commented_out(const Child& entry,
                                                         const std::string& why) const {
  if (is_in_flow_style(entry.parent)) return std::nullopt;
  auto edits = blocks_.comment_out({{.key = entry.key.written_at(), .why = why}}).front();
  if (edits.empty()) return std::nullopt;
  std::ranges::sort(edits, {}, &Edit::begin);
  std::string text;
  std::size_t done = 0;
  for (const Edit& edit : edits) {
    text.append(text_.substr(done, lines_.offset_of(edit.begin) - done)) += edit.replacement;
    done = lines_.offset_of(edit.end);
  }
  return text.append(text_.substr(done));
}

// The entry becomes the first one, and its comments get lines above that of the brace.
std::optional<std::string> WrittenEntries::with_entry_in_flow_mapping(
    const Node& mapping, std::span<const std::string> parents, const DetachedEntry& entry) const {
  if (!entry.more.empty()) return std::nullopt;
  const auto inside = start_of(mapping) + 1;
  const auto blanks = text_.substr(inside, text_.find_first_not_of(all_blanks, inside) - inside);
  std::string written = std::string(blanks) + in_flow_style(parents, entry);
  if (mapping.size() > 0) written += blanks.empty() ? ", " : ",";
  const auto line = mapping.written_at().line;
  const auto indent = indent_of(lines_.line(line));
  std::string comments;
  for (const std::string& comment : entry.comments) comments += at_column(indent, comment);
  if (const auto own = comment_in_line(entry.value); !own.empty())
    comments += at_column(indent, own);
  return replaced(inside, inside, written).insert(lines_.offset_of_line(line), comments);
}

std::optional<std::string> WrittenEntries::with_entry_next_to(const Child& sibling,
                                                              std::span<const std::string> parents,
                                                              const DetachedEntry& entry) const {
  if (is_in_flow_style(sibling.parent))
    return with_entry_in_flow_mapping(sibling.parent, parents, entry);
  const auto block = blocks_.entry_at(sibling.key.written_at());
  if (!block) return std::nullopt;
  const auto end = lines_.offset_of_line(block->last + 1);
  return replaced(end, end, in_block_style(parents, entry, block->indent));
}

std::optional<std::string> WrittenEntries::with_entry_below(const Child& empty,
                                                            std::span<const std::string> parents,
                                                            const DetachedEntry& entry) const {
  if (is_in_flow_style(empty.parent))
    return empty.value.kind() == NodeKind::mapping
               ? with_entry_in_flow_mapping(empty.value, parents, entry)
               : std::nullopt;
  const auto [line, column] = empty.key.written_at();
  const auto comment = comment_in_line(lines_.line(line));
  return replaced(
      start_of_value(empty.key), lines_.offset_of_line(line + 1),
      at_column(1, comment) + in_block_style(parents, entry, column - 1 + columns_per_level));
}

}  // namespace tempo_admission::yaml
