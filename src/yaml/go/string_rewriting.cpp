// Applies a Rewriter to the strings of a decoded tree. Knows nothing of what it does to them.
#include <algorithm>
#include <map>
#include <utility>

#include "tempo_admission/yaml/go_document.hpp"
#include "yaml/go/decoded_tree.hpp"

namespace tempo_admission::yaml {

// Visits each node once in each role, however many aliases lead to it. Used once.
class StringRewriting {
 public:
  StringRewriting(DecodedTree& tree, std::string_view characters, const Rewriter& rewriter)
      : tree_(tree), characters_(characters), rewriter_(rewriter), seen_(2 * tree.nodes.size()) {}

  void run(const GoNode& root);

 private:
  struct NodeInRole {
    GoNode node;
    StringRole role;
  };

  void visit(const NodeInRole& visited);
  void visit_children(const GoNode& node);
  void visit_scalar(const NodeInRole& visited, std::uint32_t record);
  void store();

  DecodedTree& tree_;
  std::string_view characters_;
  const Rewriter& rewriter_;
  std::vector<bool> seen_;  // by record and role
  std::vector<NodeInRole> open_;
  std::map<std::uint32_t, std::string> changed_;  // by record
};

void StringRewriting::run(const GoNode& root) {
  open_.push_back({root, StringRole::value});
  while (!open_.empty()) {
    const NodeInRole visited = open_.back();
    open_.pop_back();
    visit(visited);
  }
  if (!changed_.empty()) store();
}

void StringRewriting::visit(const NodeInRole& visited) {
  const std::uint32_t record = tree_.target_of(visited.node.index_);
  if (record == no_record) return;
  const auto slot = 2 * std::size_t{record} + (visited.role == StringRole::key ? 1 : 0);
  if (seen_[slot]) return;
  seen_[slot] = true;
  if (visited.node.kind() == NodeKind::scalar)
    visit_scalar(visited, record);
  else
    visit_children(visited.node);
}

void StringRewriting::visit_children(const GoNode& node) {
  const bool is_list = node.kind() == NodeKind::sequence;
  for (std::size_t i = 0; i < node.size(); ++i) {
    if (is_list) {
      open_.push_back({node.item(i), StringRole::value});
      continue;
    }
    const auto entry = node.entry(i);
    open_.push_back({entry.key, StringRole::key});
    open_.push_back({entry.value, StringRole::value});
  }
}

void StringRewriting::visit_scalar(const NodeInRole& visited, std::uint32_t record) {
  if (visited.node.as_string().find_first_of(characters_) == std::string_view::npos) return;
  auto rewritten = rewriter_(visited.node, visited.role);
  auto& decoded = tree_.nodes[record];
  decoded.is_marked = decoded.is_marked || rewritten.is_marked;
  if (rewritten.text) changed_[record] = std::move(*rewritten.text);
}

void StringRewriting::store() {
  std::vector<NewText> texts;
  for (const auto& row : tree_.new_texts)
    if (!changed_.contains(row.record)) texts.push_back(row);
  for (const auto& [record, text] : changed_) {
    tree_.nodes[record].rewriting = Rewriting::new_text;
    texts.push_back({record, static_cast<std::uint32_t>(tree_.texts.size()),
                     static_cast<std::uint32_t>(text.size())});
    tree_.texts += text;
  }
  std::sort(texts.begin(), texts.end(),
            [](const NewText& a, const NewText& b) { return a.record < b.record; });
  tree_.new_texts = std::move(texts);
}

void GoDocument::rewrite_strings(std::string_view characters, const Rewriter& rewriter) {
  tree_->has_keys_as_written = false;
  if (tree_->has_root) StringRewriting(*tree_, characters, rewriter).run(root());
}

}  // namespace tempo_admission::yaml
