// Decodes a value into Go's `any`, with a stack of its own: files may nest deeper than ours.
#include <memory>
#include <set>
#include <utility>
#include <vector>

#include "tempo/strict/decoding.hpp"

namespace tempo_admission::tempo {
namespace {

using yaml::GoNode;
using yaml::NodeKind;

class AnyReader {
 public:
  AnyReader(Decoding& decoding, const Path& path) : decoding_(decoding), path_(path) {}

  // Aliases that were being followed when decoding stopped are never used again.
  void run(GoNode node) {
    if (node.kind() != NodeKind::scalar) open_.push_back({node});
    if (!node.fits_its_tag()) fault(Fault::Kind::wrong_tag, node);
    while (!open_.empty() && !decoding_.is_over()) next();
  }

 private:
  using Keys = std::shared_ptr<std::set<std::string>>;  // of the map that a mapping fills

  struct Open {
    GoNode node;
    yaml::GoView view{};  // to be left at the end
    Keys keys = std::make_shared<Keys::element_type>();
    bool is_merge_list = false;  // a list under "<<", read from its end
    std::size_t next = 0;
  };

  // The keys are copied, because reading may move what is open.
  void next() {
    Open& open = open_.back();
    if (open.next == open.node.size()) {
      decoding_.leave(open.view);
      return open_.pop_back();
    }
    const std::size_t index = open.next++;
    if (open.is_merge_list)
      return merge_mapping(open.node.item(open.node.size() - 1 - index), open.keys);
    if (open.node.kind() == NodeKind::mapping) return read_entry(open.node.entry(index), open.keys);
    read(open.node.item(index));
  }

  void read_entry(const yaml::GoEntry& entry, Keys keys) {
    const auto key = entry.key.view();
    if (key.is_merge_key) return merge(entry.value, std::move(keys));
    if (!decoding_.enter(entry.key, key)) return;
    decoding_.leave(key);
    if (entry.key.kind() != NodeKind::scalar) return fault(Fault::Kind::wrong_key, entry.key);
    if (!key.fits_its_tag) return fault(Fault::Kind::wrong_tag, entry.key);
    if (!keys->insert(go_key(entry.key, GoKind::any, decoding_.unequal_keys)).second)
      fault(Fault::Kind::duplicate_key, entry.key);
    read(entry.value);
  }

  void merge(GoNode value, Keys keys) {
    if (value.is_marked()) return decoding_.destination().leave_open({.node = value}, path_);
    if (value.kind() != NodeKind::sequence || value.is_alias())
      return merge_mapping(value, std::move(keys));
    open_.push_back({.node = value, .keys = std::move(keys), .is_merge_list = true});
  }

  void merge_mapping(GoNode mapping, Keys keys) {
    if (mapping.kind() != NodeKind::mapping) return fault(Fault::Kind::wrong_merge, mapping);
    const auto view = mapping.view();
    if (decoding_.enter(mapping, view)) open_.push_back({mapping, view, std::move(keys)});
  }

  void read(GoNode node) {
    const auto view = node.view();
    if (!decoding_.enter(node, view)) return;
    if (node.kind() != NodeKind::scalar) return open_.push_back({node, view});
    if (!view.fits_its_tag) fault(Fault::Kind::wrong_tag, node);
    decoding_.leave(view);
  }

  void fault(Fault::Kind kind, GoNode node) {
    decoding_.refuse({.kind = kind, .node = node}, path_);
  }

  Decoding& decoding_;
  const Path& path_;
  std::vector<Open> open_;
};

}  // namespace

void read_any(GoNode node, Decoding& decoding, const Path& path) {
  AnyReader(decoding, path).run(node);
}

}  // namespace tempo_admission::tempo
