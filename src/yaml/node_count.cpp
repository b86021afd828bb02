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

// A ':' stands for two nodes; a '-', an item in brackets and the root of a document for one.
struct NodeCounter {
  std::string_view text;
  std::size_t at = 0;
  std::size_t in_document = 0;
  std::size_t line_start = 0;
  std::size_t entry = 0;  // the column at which the current key or item starts, from 1
  std::size_t owner = 0;  // that of the key or dash whose value is being read
  std::string open = {};  // brackets and braces
  bool awaits_node = true;

  [[nodiscard]] bool is_blank(std::size_t offset) const {
    return offset >= text.size() || is_blank_or_break(text[offset]);
  }
  [[nodiscard]] bool is_break() const { return text[at] == '\n' || text[at] == '\r'; }
  [[nodiscard]] bool is_flow_mark() const {
    return !open.empty() && std::string_view(",[]{}").find(text[at]) != std::string_view::npos;
  }
  [[nodiscard]] bool starts_document(std::size_t offset) const {
    return text.substr(offset).starts_with("---") && is_blank(offset + 3);
  }
  void skip_line() {
    while (at < text.size() && !is_break()) ++at;
  }

  // Skips the rest of a block scalar or a plain one: the lines that are indented below its owner.
  void skip_scalar_lines() {
    for (skip_line(); at < text.size() && !starts_document(at + 1); skip_line()) {
      const auto word = std::min(text.find_first_not_of(' ', at + 1), text.size());
      if (!is_blank(word) && word - at <= owner) return;
      at = word;
    }
  }

  void skip_quoted(char quote) {
    while (at < text.size() && text[at] != quote) at += quote == '"' && text[at] == '\\' ? 2U : 1U;
    ++at;
  }

  void skip_plain() {
    for (; at < text.size() && !is_flow_mark(); ++at) {
      if (text[at] == ':' && is_blank(at + 1)) return;
      if (text[at] == '#' && is_blank(at - 1)) return;
      if (is_break() && open.empty()) return skip_scalar_lines();
    }
  }

  // Reads the rest of a scalar, an anchor, a tag or an opening bracket.
  void skip_token(char first) {
    if (first == '[' || first == '{') return open.push_back(first);
    if (first == '"' || first == '\'') return skip_quoted(first);
    if (first == '|' || first == '>') return skip_scalar_lines();
    if (first != '&' && first != '!') return skip_plain();
    while (!is_blank(at) && !is_flow_mark()) ++at;
  }

  // Returns the nodes that the token stands for, of which only the first character was read.
  std::size_t read_token(char first) {
    const bool is_indicator = (first == ':' || first == '-' || first == '?') && is_blank(at);
    if (!is_indicator && (first != ':' || open.empty())) {
      skip_token(first);
      return 0;
    }
    if (open.empty()) owner = std::exchange(entry, 0);
    if (first == '?') return 0;
    return first == ':' ? 2 : 1;
  }

  // Skips a comment or a directive and one blank; false if a token starts here.
  bool skip_gap() {
    if (at == line_start && starts_document(at)) *this = {.text = text, .at = at + 3};
    if (!is_blank(at) && (text[at] == '#' || text[at] == '%')) skip_line();
    if (!is_blank(at)) return false;
    if (at < text.size() && is_break()) {
      line_start = at + 1;
      entry = 0;
    }
    ++at;
    return true;
  }

  // Reads one token or gap, and returns the nodes that it stands for.
  std::size_t read() {
    if (skip_gap()) return 0;
    const char c = text[at++];
    if (!open.empty() && (c == ',' || c == ']' || c == '}')) {
      awaits_node = c == ',' && open.back() == '[';
      if (c != ',') open.pop_back();
      return 0;
    }
    if (entry == 0) entry = at - line_start;
    const std::size_t nodes = (std::exchange(awaits_node, c == '[') ? 1U : 0U) + read_token(c);
    in_document += nodes;
    return nodes;
  }
};

}  // namespace

std::optional<Diagnostic> refusal_by_count(std::string_view text, std::size_t max_nodes,
                                           const ConversionLimits& limits) {
  const std::size_t max_in_document = 2 * limits.max_values;  // each value may have a key
  if (text.size() <= std::min(max_nodes, max_in_document)) return std::nullopt;
  std::size_t nodes = 0;
  for (NodeCounter counter{text}; counter.at < text.size();) {
    const std::size_t start = counter.at;
    nodes += counter.read();
    if (nodes <= max_nodes && counter.in_document <= max_in_document) continue;
    return diagnostic(
        code::yaml_too_many_nodes, LineIndex(text.substr(0, start + 1)).position(start),
        nodes > max_nodes
            ? "the file has more than " + std::to_string(max_nodes) + " nodes"
            : "the document has more than " + std::to_string(limits.max_values) + " values");
  }
  return std::nullopt;
}

}  // namespace tempo_admission::yaml
