#include "tempo_admission/yaml/node_count.hpp"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "tempo_admission/base/blanks.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::yaml {
namespace {

// Counts two nodes for each ':', and one for each '-', each item in brackets and each document
// root.
struct NodeCounter {
  std::string_view text;
  std::size_t cursor = 0;
  std::size_t document_nodes = 0;
  std::size_t line_start = 0;
  std::size_t entry_column = 0;    // where the current key or item starts, from 1
  std::size_t owner_column = 0;    // the column of the key or dash that owns the current value
  std::string open_brackets = {};  // the stack of unclosed '[' and '{'
  bool expects_node = true;

  [[nodiscard]] bool is_blank(std::size_t offset) const {
    return offset >= text.size() || is_blank_or_break(text[offset]);
  }
  [[nodiscard]] bool is_line_break() const { return text[cursor] == '\n' || text[cursor] == '\r'; }
  [[nodiscard]] bool is_flow_indicator() const {
    return !open_brackets.empty() &&
           std::string_view(",[]{}").find(text[cursor]) != std::string_view::npos;
  }
  [[nodiscard]] bool starts_document(std::size_t offset) const {
    return text.substr(offset).starts_with("---") && is_blank(offset + 3);
  }
  void skip_line() {
    while (cursor < text.size() && !is_line_break()) ++cursor;
  }

  // Skips the rest of a block or plain scalar: all lines that are indented more than its key or
  // dash.
  void skip_scalar_lines() {
    for (skip_line(); cursor < text.size() && !starts_document(cursor + 1); skip_line()) {
      const auto content_start = std::min(text.find_first_not_of(' ', cursor + 1), text.size());
      if (!is_blank(content_start) && content_start - cursor <= owner_column) return;
      cursor = content_start;
    }
  }

  void skip_quoted(char quote) {
    while (cursor < text.size() && text[cursor] != quote)
      cursor += quote == '"' && text[cursor] == '\\' ? 2U : 1U;
    ++cursor;
  }

  void skip_plain() {
    for (; cursor < text.size() && !is_flow_indicator(); ++cursor) {
      if (text[cursor] == ':' && is_blank(cursor + 1)) return;
      if (text[cursor] == '#' && is_blank(cursor - 1)) return;
      if (is_line_break() && open_brackets.empty()) return skip_scalar_lines();
    }
  }

  // Skips the rest of a scalar, an anchor, a tag or an opening bracket.
  void skip_token(char first) {
    if (first == '[' || first == '{') return open_brackets.push_back(first);
    if (first == '"' || first == '\'') return skip_quoted(first);
    if (first == '|' || first == '>') return skip_scalar_lines();
    if (first != '&' && first != '!') return skip_plain();
    while (!is_blank(cursor) && !is_flow_indicator()) ++cursor;
  }

  // Reads the rest of the token that starts with `first`, and returns how many nodes it adds.
  std::size_t read_token(char first) {
    const bool is_indicator = (first == ':' || first == '-' || first == '?') && is_blank(cursor);
    if (!is_indicator && (first != ':' || open_brackets.empty())) {
      skip_token(first);
      return 0;
    }
    if (open_brackets.empty()) owner_column = std::exchange(entry_column, 0);
    if (first == '?') return 0;
    return first == ':' ? 2 : 1;
  }

  // Skips one whitespace character and any comment or directive before it. Returns false if a token
  // starts here.
  bool skip_whitespace() {
    if (cursor == line_start && starts_document(cursor))
      *this = {.text = text, .cursor = cursor + 3};
    if (!is_blank(cursor) && (text[cursor] == '#' || text[cursor] == '%')) skip_line();
    if (!is_blank(cursor)) return false;
    if (cursor < text.size() && is_line_break()) {
      line_start = cursor + 1;
      entry_column = 0;
    }
    ++cursor;
    return true;
  }

  // Reads one token or skips whitespace, and returns how many nodes that adds.
  std::size_t count_nodes_in_next_token() {
    if (skip_whitespace()) return 0;
    const char c = text[cursor++];
    if (!open_brackets.empty() && (c == ',' || c == ']' || c == '}')) {
      expects_node = c == ',' && open_brackets.back() == '[';
      if (c != ',') open_brackets.pop_back();
      return 0;
    }
    if (entry_column == 0) entry_column = cursor - line_start;
    const std::size_t nodes = (std::exchange(expects_node, c == '[') ? 1U : 0U) + read_token(c);
    document_nodes += nodes;
    return nodes;
  }
};

}  // namespace

std::optional<Diagnostic> refusal_by_count(std::string_view text, std::size_t max_nodes,
                                           const ConversionLimits& limits) {
  const std::size_t max_in_document = 2 * limits.max_values;  // each value may have a key
  if (text.size() <= std::min(max_nodes, max_in_document)) return std::nullopt;
  std::size_t nodes = 0;
  for (NodeCounter counter{text}; counter.cursor < text.size();) {
    const std::size_t start = counter.cursor;
    nodes += counter.count_nodes_in_next_token();
    if (nodes <= max_nodes && counter.document_nodes <= max_in_document) continue;
    return diagnostic(
        code::yaml_too_many_nodes, LineIndex(text.substr(0, start + 1)).position(start),
        nodes > max_nodes
            ? "the file has more than " + std::to_string(max_nodes) + " nodes"
            : "the document has more than " + std::to_string(limits.max_values) + " values");
  }
  return std::nullopt;
}

}  // namespace tempo_admission::yaml
