#include "tempo_admission/yaml/go_document.hpp"

#include <algorithm>
#include <iterator>
#include <numeric>
#include <utility>

#include "tempo_admission/catalog/findings.hpp"
#include "yaml/document.hpp"
#include "yaml/go/decoded_tree.hpp"
#include "yaml/go/decoder.hpp"
#include "yaml/go/go_string.hpp"
#include "yaml/go/resolve.hpp"
#include "yaml/reading/read_stream.hpp"

namespace tempo_admission::yaml {
namespace {

// nullptr if the mapping's entries are those written.
inline const std::vector<DecodedEntry>* list_of(const DecodedTree& tree, std::uint32_t record) {
  return tree.nodes[record].has_entries ? &tree.lists.at(record) : nullptr;
}

bool is_null_root(const DocumentTree& tree) {
  const Record& root = tree.records.front();
  if (root.kind != RecordKind::scalar) return false;
  const auto value = resolve_scalar(source_of(tree, 0), Dialect::go_yaml_v3);
  return value && std::holds_alternative<Null>(*value);
}

// Whether v2 resolves the scalar, or reads it as a merge key, without a tag that says so.
bool is_implicit(const DocumentTree& tree, std::uint32_t record) {
  const Record& scalar = tree.records[record];
  if (scalar.kind != RecordKind::scalar) return false;
  if (!scalar.has_properties) return scalar.style == ScalarStyle::plain;
  const auto tag = tree.tag_of(record);
  return tag == "!" || (tag.empty() && scalar.style == ScalarStyle::plain);
}

bool is_null_text(std::string_view text) {
  return text.empty() || text == "~" || text == "null" || text == "Null" || text == "NULL";
}

bool is_null_for_v2(const DocumentTree& tree, std::uint32_t record) {
  const Record& scalar = tree.records[record];
  if (scalar.kind != RecordKind::scalar) return false;
  if (!scalar.has_properties || tree.tag_of(record).empty())
    return scalar.style == ScalarStyle::plain && is_null_text(tree.text_of(scalar));
  const auto value = resolve_scalar(source_of(tree, record), Dialect::go_yaml_v2);
  return value && std::holds_alternative<Null>(*value);
}

std::string_view written_text(const DecodedTree& tree, std::uint32_t record) {
  const auto& written = tree.written();
  const Record& found = written.target(record);
  return found.kind == RecordKind::scalar ? written.text_of(found) : std::string_view();
}

// What v2 stores in a Go string of a record that v3 rewrote; no alias.
inline std::string_view string_of(const DecodedTree& tree, std::uint32_t record, bool is_text_key) {
  const Rewriting rewriting = tree.nodes[record].rewriting;
  if (rewriting <= Rewriting::plain || (is_text_key && rewriting != Rewriting::new_text)) {
    const auto& written = tree.written();
    const Record& scalar = written.records[record];
    return scalar.kind == RecordKind::scalar ? written.text_of(scalar) : std::string_view();
  }
  return rewriting == Rewriting::null ? std::string_view() : tree.new_texts.at(record);
}

// The bytes of each !!binary, so that they can be viewed.
void decode_binaries(DecodedTree& tree) {
  const auto& written = tree.written();
  for (std::uint32_t i = 0; !written.properties.empty() && i < written.records.size(); ++i) {
    const Record& record = written.records[i];
    if (record.kind != RecordKind::scalar || !record.has_properties) continue;
    if (written.tag_of(i) != "tag:yaml.org,2002:binary") continue;
    const auto value = resolve_scalar(source_of(written, i), Dialect::go_yaml_v2);
    if (!value) continue;  // reported by those who decode it
    tree.set_new_text(i, Rewriting::new_text, std::get<std::string>(*value));
  }
}

// Takes over what the reading found; the document, if there is one, is the first.
void take_stream(StreamRead& stream, DecodedTree& tree) {
  auto& diagnostics = tree.diagnostics;
  diagnostics = std::move(stream.before_fault);
  if (stream.fault) diagnostics.push_back(std::move(*stream.fault));
  if (stream.documents.empty()) return;
  BuiltDocument& built = stream.documents.front();
  diagnostics.insert(diagnostics.end(), built.unknown_anchors.begin(), built.unknown_anchors.end());
  tree.document = TreeAccess::document(std::move(built.tree));
  tree.nodes.resize(tree.written().records.size());
}

// Escapes and !!binary can spell "<<" too. So can a Rewriter, which rewrite_strings() accounts for.
bool may_hold_merge_text(std::string_view text) {
  return text.find("<<") != text.npos || text.find('\\') != text.npos ||
         text.find('!') != text.npos;
}

void add_children(const GoNode& node, std::vector<std::pair<GoNode, StringRole>>& open) {
  const bool is_list = node.kind() == NodeKind::sequence;
  for (std::size_t i = 0; i < node.size(); ++i) {
    const auto entry = is_list ? GoEntry{{}, node.item(i)} : node.entry(i);
    if (!is_list) open.emplace_back(entry.key, StringRole::key);
    open.emplace_back(entry.value, StringRole::value);
  }
}

bool has_any_of(std::string_view string, std::string_view characters) {
  return std::ranges::any_of(characters, [&](char c) { return string.find(c) != string.npos; });
}

// Returns the records that have one of the characters, in the order of the file, with their roles.
// The tree must have its keys as written.
std::vector<std::pair<std::uint32_t, StringRole>> find_scalars_with(std::string_view characters,
                                                                    const DecodedTree& tree) {
  const auto& written = tree.written();
  std::vector roles(written.records.size(), StringRole::value);
  for (const Record& record : written.records)
    for (std::uint32_t i = 0; record.kind == RecordKind::mapping && i < record.count; i += 2)
      roles[written.children[record.first + i]] = StringRole::key;
  std::vector<std::pair<std::uint32_t, StringRole>> found;
  for (std::uint32_t record = 0; record < roles.size(); ++record)
    if (has_any_of(string_of(tree, record, false), characters))
      found.emplace_back(record, roles[record]);
  return found;
}

void conclude(DecodedTree& tree) {
  auto& diagnostics = tree.diagnostics;
  const auto refuses = [](const Diagnostic& diagnostic) { return diagnostic.tempo_rejects; };
  if (std::any_of(diagnostics.begin(), diagnostics.end(), refuses)) {
    tree.outcome = GoOutcome::refused;
  } else if (!diagnostics.empty()) {
    tree.outcome = GoOutcome::limited;
  }
  const auto is_before = [](const auto& a, const auto& b) { return a.position < b.position; };
  if (!std::is_sorted(diagnostics.begin(), diagnostics.end(), is_before))
    std::stable_sort(diagnostics.begin(), diagnostics.end(), is_before);
}

}  // namespace

GoNode::GoNode(const DecodedTree* tree, std::uint32_t index) : tree_(tree), index_(index) {
  const std::uint32_t target = tree->target_of(index);
  if (target != no_record) kind_ = kind_of(tree->written().records[target].kind);
}

// The record that has the value; no_record if it is null for want of one.
inline std::uint32_t GoNode::target() const {
  return is_lost_ ? no_record : tree_->target_of(index_);
}

Node GoNode::source() const {
  return TreeAccess::node(tree_->document, index_);
}

bool GoNode::is_null() const {
  const std::uint32_t target = this->target();
  if (target == no_record) return true;
  if (tree_->is_direct) return is_null_for_v2(tree_->written(), target);
  return !is_text_key_ && tree_->nodes[target].rewriting == Rewriting::null;
}

bool GoNode::is_plain() const {
  const std::uint32_t target = this->target();
  if (target == no_record) return true;
  if (tree_->is_direct) return is_implicit(tree_->written(), target);
  const Rewriting rewriting = tree_->nodes[target].rewriting;
  const bool is_unquoted = rewriting == Rewriting::null || rewriting == Rewriting::plain ||
                           rewriting == Rewriting::new_plain;
  if (is_unquoted && !is_text_key_) return true;
  // "<<" is the one string that v3 leaves unquoted although v2 does not read it as one.
  return tree_->may_hold_merge_text && text() == "<<";
}

std::string_view GoNode::text() const {
  if (tree_->is_direct) return written_text(*tree_, index_);
  const std::uint32_t target = this->target();
  if (target == no_record) return "null";
  if (!is_text_key_ && tree_->nodes[target].rewriting == Rewriting::null) return "null";
  return string_of(*tree_, target, is_text_key_);
}

std::optional<std::int64_t> GoNode::decimal() const {
  if (is_text_key_ || is_lost_ || tree_->nodes[index_].rewriting != Rewriting::plain)
    return std::nullopt;
  const auto text = tree_->written().text_of(tree_->written().records[index_]);
  if (!tree_->nodes[index_].is_decimal) return short_decimal(text);
  return std::accumulate(
      text.begin(), text.end(), std::int64_t{0},
      [](std::int64_t number, char digit) { return number * 10 + (digit - '0'); });
}

Scalar GoNode::value() const {
  if (const auto number = decimal()) return *number;
  if (is_null()) return Null{};
  const auto written = as_string();
  ScalarSource source{.tag = {}, .style = ScalarStyle::plain, .text = written};
  if (tree_->is_direct) {
    source = source_of(tree_->written(), target());
  } else if (!is_plain()) {
    return std::string(written);
  }
  auto resolved = resolve_scalar(source, Dialect::go_yaml_v2);
  return resolved ? std::move(*resolved) : Scalar(std::string(written));
}

std::string_view GoNode::as_string() const {
  const std::uint32_t target = this->target();
  if (target == no_record) return {};
  if (!tree_->is_direct) return string_of(*tree_, target, is_text_key_);
  if (tree_->nodes[target].rewriting == Rewriting::new_text) return tree_->new_texts.at(target);
  return is_null() ? std::string_view() : written_text(*tree_, target);
}

bool GoNode::is_marked() const {
  const std::uint32_t target = tree_ == nullptr ? no_record : this->target();
  // no_record is beyond any; a document that v2 reads itself has no such notes.
  return tree_ != nullptr && target < tree_->nodes.size() && tree_->nodes[target].is_marked;
}

bool GoNode::has_distinct_keys() const {
  return tree_->has_keys_as_written && !tree_->may_hold_merge_text && tree_->diagnostics.empty();
}

[[gnu::flatten]] GoView GoNode::view() const {
  if (!tree_->has_keys_as_written) return unusual_view();
  if (kind_ != NodeKind::scalar) return {};
  const DecodedNode node = tree_->nodes[index_];
  if (node.rewriting > Rewriting::plain || node.is_marked) return unusual_view();
  const Record& scalar = tree_->written().records[index_];
  const auto string = tree_->written().text_of(scalar);
  return {.string = string,
          .size = scalar.count,
          .is_merge_key = string == "<<",
          .is_decimal = node.is_decimal};
}

[[gnu::noinline]] GoView GoNode::unusual_view() const {
  if (kind_ != NodeKind::scalar) return {.string = {}, .is_alias = is_alias()};
  const auto size = static_cast<std::uint32_t>(text().size());
  return {.string = as_string(),
          .size = size,
          .is_null = is_null(),
          .is_marked = is_marked(),
          .is_alias = is_alias(),
          .is_merge_key = size == 2 && is_merge_key(),
          .keeps_old_value = keeps_old_value(),
          .fits_its_tag = fits_its_tag()};
}

std::uint64_t GoNode::weight() const {
  const std::uint32_t target = this->target();
  return target == no_record ? 1 : 1 + std::uint64_t{tree_->nodes[target].cost};
}

std::size_t GoNode::size() const {
  const std::uint32_t target = this->target();
  if (target == no_record) return 0;
  if (const auto* list = list_of(*tree_, target)) return list->size();
  return size_of(tree_->written().records[target]);
}

GoNode GoNode::item(std::size_t index) const {
  const auto& written = tree_->written();
  return {tree_, written.children[written.records[target()].first + index]};
}

// The usual file has no aliases, and only strings as keys.
[[gnu::flatten]] GoEntry GoNode::entry(std::size_t index) const {
  if (!tree_->has_keys_as_written) return unusual_entry(index);
  const auto& written = tree_->written();
  const auto* child = &written.children[written.records[index_].first + 2 * index];
  GoEntry entry;
  entry.key.tree_ = entry.value.tree_ = tree_;
  entry.key.index_ = child[0];
  entry.value.index_ = child[1];
  entry.value.kind_ = kind_of(written.records[child[1]].kind);
  return entry;
}

[[gnu::noinline]] GoEntry GoNode::unusual_entry(std::size_t index) const {
  GoEntry entry;
  if (const auto* list = list_of(*tree_, target())) {
    const DecodedEntry& decoded = (*list)[index];
    entry = {{tree_, decoded.key}, {tree_, decoded.value}, decoded.merged};
    entry.key.is_text_key_ = decoded.key_is_text;
  } else {
    const auto& written = tree_->written();
    const auto* child = &written.children[written.records[target()].first + 2 * index];
    entry = {{tree_, child[0]}, {tree_, child[1]}, false};
  }
  if (!tree_->is_direct && entry.key.as_string() == ".nan" && entry.key.is_plain()) {
    entry.value.is_lost_ = true;
    entry.value.kind_ = NodeKind::scalar;
  }
  return entry;
}

GoDocument::GoDocument(std::unique_ptr<DecodedTree> tree) : tree_(std::move(tree)) {}
GoDocument::GoDocument(GoDocument&&) noexcept = default;
GoDocument& GoDocument::operator=(GoDocument&&) noexcept = default;
GoDocument::~GoDocument() = default;

GoOutcome GoDocument::outcome() const {
  return tree_->outcome;
}
const Diagnostics& GoDocument::diagnostics() const {
  return tree_->diagnostics;
}
const Document& GoDocument::document() const {
  return tree_->document;
}
bool GoDocument::more_documents() const {
  return tree_->document.more_documents();
}

GoNode GoDocument::root() const {
  return tree_->has_root ? GoNode(tree_.get(), 0) : GoNode();
}

bool GoNode::is_alias() const {
  return tree_->is_direct && tree_->written().records[index_].kind == RecordKind::alias;
}

bool GoNode::is_merge_key() const {
  if (!tree_->is_direct) return tree_->may_hold_merge_text && as_string() == "<<";
  const auto& written = tree_->written();
  if (written.records[index_].kind != RecordKind::scalar || text() != "<<") return false;
  return is_implicit(written, index_) || written.tag_of(index_) == "tag:yaml.org,2002:merge";
}

bool GoNode::keeps_old_value() const {
  if (!tree_->is_direct) return is_null();
  const std::uint32_t target = this->target();
  if (target == no_record) return true;
  const auto& written = tree_->written();
  if (written.records[target].kind != RecordKind::scalar) return false;
  const ScalarSource source = source_of(written, target);
  if (!source.tag.empty()) return source.tag == "tag:yaml.org,2002:null";
  if (source.text.empty()) return source.style == ScalarStyle::plain;
  return source.text == "null" || source.text == "~";
}

bool GoNode::fits_its_tag() const {
  if (!tree_->is_direct) return true;
  const std::uint32_t target = this->target();
  if (target == no_record) return true;
  const auto& written = tree_->written();
  const Record& record = written.records[target];
  if (record.kind != RecordKind::scalar || !record.has_properties || is_marked()) return true;
  return resolve_scalar(source_of(written, target), Dialect::go_yaml_v2).has_value();
}

GoDocument read_as_go(std::string_view text, const Limits& limits) {
  auto tree = std::make_unique<DecodedTree>();
  Effort own(ample_steps(text.size()));
  Limits shared = limits;
  if (shared.effort == nullptr) shared.effort = &own;
  StreamRead stream = read_stream(text, shared, Wanted::first_document);
  take_stream(stream, *tree);
  auto& diagnostics = tree->diagnostics;
  if (!stream.documents.empty() && !shared.effort->is_spent()) {
    const auto& written = tree->written();
    tree->may_hold_merge_text = may_hold_merge_text(written.source->text.text());
    if (written.records.front().kind == RecordKind::mapping) {
      Decoder decoder(*tree, *shared.effort);
      tree->has_root = decoder.run();
      if (tree->has_root && decoder.has_indented_literals() && decoder.charge_walk()) {
        std::ranges::move(indented_literals(GoNode(tree.get(), 0)),
                          std::back_inserter(diagnostics));
      }
    } else if (!is_null_root(written)) {
      diagnostics.push_back(diagnostic(code::yaml_not_a_mapping, tree->document.root().written_at(),
                                       "the file is not a mapping", "write 'key: value' lines"));
    }
  }
  conclude(*tree);
  return GoDocument(std::move(tree));
}

GoDocument read_as_go_v2(std::string_view text, const Limits& limits) {
  auto tree = std::make_unique<DecodedTree>();
  StreamRead stream = read_stream(text, limits, Wanted::first_document, Dialect::go_yaml_v2);
  take_stream(stream, *tree);
  tree->is_direct = true;
  tree->has_root = !stream.documents.empty() && !tree->written().records.empty();
  if (tree->has_root) decode_binaries(*tree);
  conclude(*tree);
  return GoDocument(std::move(tree));
}

// Visits each node once in each role, however many aliases lead to it.
void GoDocument::rewrite_strings(std::string_view characters, const Rewriter& rewriter) {
  if (!tree_->has_root) return;
  std::vector open = {std::pair(root(), StringRole::value)};
  if (tree_->has_keys_as_written) {  // Without aliases and merges, the scalars need no walk.
    open.clear();
    for (const auto& [record, role] : find_scalars_with(characters, *tree_))
      open.emplace_back(GoNode(tree_.get(), record), role);
  }
  std::vector<bool> seen(2 * tree_->nodes.size());  // by record and role
  std::map<std::uint32_t, std::string> changed;     // stored last: both roles see the old text
  while (!open.empty()) {
    const auto [node, role] = open.back();
    open.pop_back();
    const std::uint32_t record = tree_->target_of(node.index_);
    const auto slot = 2 * std::size_t{record} + static_cast<std::size_t>(role);
    if (record == no_record || seen[slot]) continue;
    seen[slot] = true;
    add_children(node, open);
    if (!has_any_of(node.as_string(), characters)) continue;
    tree_->has_keys_as_written &= role != StringRole::key;
    auto rewritten = rewriter(node, role);
    if (rewritten.is_marked) tree_->nodes[record].is_marked = true;
    if (rewritten.text) changed[record] = std::move(*rewritten.text);
  }
  if (!changed.empty()) tree_->may_hold_merge_text = true;
  for (auto& [record, text] : changed)
    tree_->set_new_text(record, Rewriting::new_text, std::move(text));
}

}  // namespace tempo_admission::yaml
