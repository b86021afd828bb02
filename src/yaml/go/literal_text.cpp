#include "yaml/go/literal_text.hpp"

#include <vector>

#include "tempo_admission/catalog/findings.hpp"
#include "yaml/go/go_string.hpp"
#include "yaml/reading/fault.hpp"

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

// Walks a tree in the layout in which v3 writes it.
class LiteralWalk {
 public:
  Diagnostics run(const GoNode& root) {
    open_.push_back({root, 0});
    while (!open_.empty()) {
      const Collection collection = open_.back();
      open_.pop_back();
      if (collection.node.kind() == NodeKind::sequence) {
        visit_list(collection);
      } else {
        visit_mapping(collection);
      }
    }
    return std::move(faults_);
  }

 private:
  struct Collection {
    GoNode node;
    std::uint32_t column = 0;
  };

  void visit_list(const Collection& list) {
    for (std::size_t i = 0; i < list.node.size(); ++i) {
      visit(list.node.item(i), column_in_list(list.column), list.column);
    }
  }

  void visit_mapping(const Collection& mapping) {
    const std::uint32_t column = column_in_mapping(mapping.column);
    for (std::size_t i = 0; i < mapping.node.size(); ++i) {
      const GoEntry entry = mapping.node.entry(i);
      visit(entry.key, column, mapping.column);
      visit(entry.value, column, mapping.column);
    }
  }

  // v2 counts the hint from the enclosing block.
  void visit(const GoNode& node, std::uint32_t column, std::uint32_t block) {
    if (node.kind() != NodeKind::scalar) {
      open_.push_back({node, column});
    } else if (is_trouble(literal_trouble(node.text()), column != block + hint)) {
      faults_.push_back(indented_literal_fault(node.source().written_at()));
    }
  }

  std::vector<Collection> open_;
  Diagnostics faults_;
};

}  // namespace

LiteralTrouble literal_trouble(std::string_view text) {
  if (text.empty()) return LiteralTrouble::none;
  const bool tab = text[0] == '\t';
  if (!tab && text[0] != ' ' && !is_break(text, 0)) return LiteralTrouble::none;
  if (!is_written_as_literal(text)) return LiteralTrouble::none;
  if (tab) return LiteralTrouble::always;
  return has_narrow_line(text) ? LiteralTrouble::by_position : LiteralTrouble::none;
}

Diagnostics indented_literals(const GoNode& root) {
  return LiteralWalk().run(root);
}

Diagnostic indented_literal_fault(Position position) {
  return diagnostic(code::yaml_indented_text, position,
                    "go-yaml cannot read back an indented string of several lines",
                    "start the string with something other than white space");
}

}  // namespace tempo_admission::yaml
