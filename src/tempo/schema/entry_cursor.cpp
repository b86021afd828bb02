#include "tempo/schema/entry_cursor.hpp"

namespace tempo_admission::tempo {

using yaml::GoNode;
using yaml::NodeKind;

EntryCursor::EntryCursor(GoNode mapping, std::span<const GoNode> before)
    : mapping_(mapping), size_(mapping.size()), merged_(before.begin(), before.end()) {}

const yaml::GoEntry* EntryCursor::next() {
  while (true) {
    while (index_ < size_) {
      entry_ = mapping_.entry(index_++);
      if (!entry_.key.is_merge_key()) return &entry_;
      merge(entry_.value);
    }
    if (merged_.empty()) return nullptr;
    mapping_ = merged_.back();
    size_ = mapping_.size();
    merged_.pop_back();
    index_ = 0;
  }
}

// Values other than mappings were rejected when the file was read.
void EntryCursor::merge(GoNode value) {
  if (value.kind() == NodeKind::mapping) merged_.push_back(value);
  if (value.kind() != NodeKind::sequence) return;
  for (std::size_t i = value.size(); i-- > 0;)
    if (value.item(i).kind() == NodeKind::mapping) merged_.push_back(value.item(i));
}

}  // namespace tempo_admission::tempo
