#include "tempo/strict/decoding.hpp"

#include <memory>
#include <set>
#include <utility>
#include <vector>

namespace tempo_admission::tempo {
namespace {

using yaml::GoNode;
using yaml::NodeKind;

using Keys = std::set<std::string>;

// A walk with a stack of its own: files may nest deeper than ours.
class AnyReader {
 public:
  AnyReader(Decoding& decoding, const Path& path) : decoding_(decoding), path_(path) {}

  void run(GoNode node) {
    if (node.kind() != NodeKind::scalar) open(node, {}, std::make_shared<Keys>());
    if (!node.fits_its_tag()) fault(Fault::Kind::wrong_tag, node);
    while (!open_.empty() && !decoding_.is_over()) next();
    // Aliases that were being followed when decoding stopped are never used again.
  }

 private:
  struct Open {
    GoNode node;
    std::size_t next = 0;
    yaml::GoView view{};           // to be left at the end
    std::shared_ptr<Keys> keys{};  // of the map that a mapping fills
    bool is_merge_list = false;    // a list under "<<", read from its end
  };

  void next();
  void next_entry(Open& open);
  void next_merged(Open& open);
  void merge(GoNode value, const std::shared_ptr<Keys>& keys);
  void merge_mapping(GoNode mapping, const std::shared_ptr<Keys>& keys);
  void set_key(const yaml::GoEntry& entry, Keys& keys);
  void read(GoNode node);
  void open(GoNode node, const yaml::GoView& view, std::shared_ptr<Keys> keys);
  void fault(Fault::Kind kind, GoNode node) {
    decoding_.refuse({.kind = kind, .node = node}, path_);
  }

  Decoding& decoding_;
  const Path& path_;
  std::vector<Open> open_;
};

void AnyReader::next() {
  Open& open = open_.back();
  if (open.next == open.node.size()) {
    decoding_.leave(open.view);
    open_.pop_back();
    return;
  }
  if (open.is_merge_list) return next_merged(open);
  if (open.node.kind() == NodeKind::mapping) return next_entry(open);
  read(open.node.item(open.next++));
}

void AnyReader::next_entry(Open& open) {
  const auto entry = open.node.entry(open.next++);
  const auto keys = open.keys;  // reading may move `open`
  const auto key = entry.key.view();
  if (key.is_merge_key) return merge(entry.value, keys);
  if (!decoding_.enter(entry.key, key)) return;
  decoding_.leave(key);
  if (entry.key.kind() != NodeKind::scalar) return fault(Fault::Kind::wrong_key, entry.key);
  if (!key.fits_its_tag) return fault(Fault::Kind::wrong_tag, entry.key);
  set_key(entry, *keys);
  read(entry.value);
}

void AnyReader::set_key(const yaml::GoEntry& entry, Keys& keys) {
  if (!keys.insert(go_key(entry.key, GoKind::any, decoding_.unequal_keys)).second)
    fault(Fault::Kind::duplicate_key, entry.key);
}

void AnyReader::merge(GoNode value, const std::shared_ptr<Keys>& keys) {
  if (value.is_marked()) return decoding_.destination().leave_open({.node = value}, path_);
  if (value.kind() == NodeKind::mapping) return merge_mapping(value, keys);
  if (value.kind() == NodeKind::scalar || value.is_alias())
    return fault(Fault::Kind::wrong_merge, value);
  open(value, {}, keys);
  open_.back().is_merge_list = true;
}

void AnyReader::next_merged(Open& open) {
  const std::size_t from_end = open.node.size() - ++open.next;
  const GoNode item = open.node.item(from_end);
  if (item.kind() != NodeKind::mapping) return fault(Fault::Kind::wrong_merge, item);
  merge_mapping(item, std::shared_ptr(open.keys));
}

void AnyReader::merge_mapping(GoNode mapping, const std::shared_ptr<Keys>& keys) {
  const auto view = mapping.view();
  if (decoding_.enter(mapping, view)) open(mapping, view, keys);
}

void AnyReader::read(GoNode node) {
  const auto view = node.view();
  if (!decoding_.enter(node, view)) return;
  if (node.kind() != NodeKind::scalar) return open(node, view, std::make_shared<Keys>());
  if (!view.fits_its_tag) fault(Fault::Kind::wrong_tag, node);
  decoding_.leave(view);
}

void AnyReader::open(GoNode node, const yaml::GoView& view, std::shared_ptr<Keys> keys) {
  open_.push_back({.node = node, .view = view, .keys = std::move(keys)});
}

}  // namespace

void read_any(GoNode node, Decoding& decoding, const Path& path) {
  AnyReader(decoding, path).run(node);
}

}  // namespace tempo_admission::tempo
