#include "tempo/strict/types/block_fields.hpp"

#include <algorithm>
#include <cstddef>
#include <variant>

#include "tempo/strict/decoding.hpp"

namespace tempo_admission::tempo {
namespace {

using yaml::GoEntry;
using yaml::GoNode;
using yaml::NodeKind;

// The reader of fields has refused what reaches its own anchor, and what expands too far.
constexpr int max_depth = Decoding::max_merges;

template <typename Visit>
void for_each_entry(GoNode mapping, const Visit& visit, int depth = 0);

// Of a list of mappings, go-yaml decodes the last one first.
template <typename Visit>
void merge(GoNode value, const Visit& visit, int depth) {
  if (value.kind() != NodeKind::sequence) return for_each_entry(value, visit, depth);
  if (value.is_alias()) return;  // go-yaml refuses an alias of a list, and does not look into it
  for (std::size_t i = value.size(); i-- > 0;) for_each_entry(value.item(i), visit, depth);
}

// Each entry in the order in which go-yaml v2 decodes them.
template <typename Visit>
void for_each_entry(GoNode mapping, const Visit& visit, int depth) {
  if (depth > max_depth || mapping.kind() != NodeKind::mapping) return;
  for (std::size_t i = 0; i < mapping.size(); ++i) {
    const auto entry = mapping.entry(i);
    if (entry.key.is_merge_key())
      merge(entry.value, visit, depth + 1);
    else
      visit(entry);
  }
}

}  // namespace

void BlockFields::add(GoNode block) {
  for_each_entry(block,
                 [&](const GoEntry& entry) { entries_.push_back({entry.key.as_string(), entry}); });
}

GoNode BlockFields::last(std::string_view name) const {
  const auto found = std::ranges::find(entries_.rbegin(), entries_.rend(), name, &NamedEntry::name);
  return found == entries_.rend() ? GoNode() : found->entry.value;
}

GoNode BlockFields::place_of(std::string_view name) const {
  const auto field = last(name);
  return field ? field : node_;
}

bool BlockFields::has(std::string_view name) const {
  const auto node = last(name);
  return node && !node.keeps_old_value();
}

std::string_view BlockFields::text(std::string_view name) const {
  const auto node = last(name);
  return node && node.kind() == NodeKind::scalar ? node.as_string() : std::string_view();
}

bool BlockFields::flag(std::string_view name) const {
  const auto node = last(name);
  if (!node || node.kind() != NodeKind::scalar) return false;
  const auto value = node.value();
  const auto* flag = std::get_if<bool>(&value);
  return flag != nullptr && *flag;
}

int BlockFields::given(std::initializer_list<std::string_view> names) const {
  return static_cast<int>(std::count_if(
      names.begin(), names.end(), [&](std::string_view name) { return !text(name).empty(); }));
}

BlockFields BlockFields::block(std::string_view name) const {
  BlockFields fields;
  for (const auto& [key, entry] : entries_) {
    if (key != name) continue;
    if (entry.value.is_null())
      fields.entries_.clear();  // as it empties Go's pointer, map or struct
    fields.node_ = entry.value;
    fields.add(entry.value);
  }
  return fields;
}

std::vector<GoNode> BlockFields::keys(std::string_view name) const {
  return block(name).keys();
}

std::vector<GoNode> BlockFields::keys() const {
  std::vector<GoNode> keys;
  for (const auto& named : entries_) keys.push_back(named.entry.key);
  return keys;
}

std::vector<GoEntry> BlockFields::entries() const {
  std::vector<GoEntry> entries;
  for (const auto& named : entries_) entries.push_back(named.entry);
  return entries;
}

}  // namespace tempo_admission::tempo
