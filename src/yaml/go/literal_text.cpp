
#include <utility>
#include <vector>

#include "tempo_admission/catalog/findings.hpp"
#include "yaml/go/go_string.hpp"

namespace tempo_admission::yaml {
namespace {

// True if a line is indented by less than the hint can be off.
bool has_narrow_line(std::string_view text) {
  constexpr std::size_t wrong_by = 2;
  std::size_t spaces = 0;
  bool at_start = true;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (is_break(text, i)) {
      if (text[i] != '\n') i += 2;
      at_start = true;
      spaces = 0;
    } else if (at_start && text[i] == ' ') {
      ++spaces;
    } else if (at_start) {
      if (spaces < wrong_by) return true;
      at_start = false;
    }
  }
  return false;
}

// How far v3 indents the contents of a block at `column` (emitterc.go).
constexpr std::uint32_t hint = 4;
constexpr std::uint32_t column_in_list(std::uint32_t column) {
  return column + 2;
}
constexpr std::uint32_t column_in_mapping(std::uint32_t column) {
  return column / hint * hint + hint;
}

bool is_trouble(LiteralTrouble trouble, bool is_hint_wrong) {
  return trouble == LiteralTrouble::always ||
         (trouble == LiteralTrouble::by_position && is_hint_wrong);
}

}  // namespace

LiteralTrouble literal_trouble(std::string_view text) {
  if (text.empty()) return LiteralTrouble::none;
  const bool tab = text[0] == '\t';
  if (!tab && text[0] != ' ' && !is_break(text, 0)) return LiteralTrouble::none;
  if (!is_written_as_literal(text)) return LiteralTrouble::none;
  if (tab) return LiteralTrouble::always;
  return has_narrow_line(text) ? LiteralTrouble::by_position : LiteralTrouble::none;
}

// Walks the tree in the layout in which v3 writes it.
Diagnostics indented_literals(const GoNode& root) {
  Diagnostics faults;
  std::vector<std::pair<GoNode, std::uint32_t>> open = {{root, 0}};  // each with its column
  while (!open.empty()) {
    const auto [collection, block] = open.back();
    open.pop_back();
    const bool is_list = collection.kind() == NodeKind::sequence;
    const auto column = is_list ? column_in_list(block) : column_in_mapping(block);
    const bool is_hint_wrong = column != block + hint;  // v2 counts it from the enclosing block
    const auto visit = [&](const GoNode& node) {
      if (node.kind() != NodeKind::scalar)
        open.emplace_back(node, column);
      else if (is_trouble(literal_trouble(node.text()), is_hint_wrong))
        faults.push_back(diagnostic(
            code::yaml_indented_text, node.source().written_at(),
            "Tempo's YAML library fails on a string of several lines that starts with white space",
            "start the string with something other than white space"));
    };
    for (std::size_t i = 0; i < collection.size(); ++i) {
      if (!is_list) visit(collection.entry(i).key);
      visit(is_list ? collection.item(i) : collection.entry(i).value);
    }
  }
  return faults;
}

}  // namespace tempo_admission::yaml
