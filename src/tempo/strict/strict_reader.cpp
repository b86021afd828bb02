#include "tempo/strict/strict_reader.hpp"

#include <cstdint>
#include <type_traits>
#include <utility>

namespace tempo_admission::tempo {

using yaml::GoNode;
using yaml::GoView;
using yaml::NodeKind;

namespace {

constexpr std::uint64_t for_sorted_byte = 20;  // instructions
constexpr GoType any_struct{.name = "struct", .kind = GoKind::block};
constexpr GoType name_of_field{.name = "string", .kind = GoKind::string};

// "{a: 1, b: 2}", as the table has the default of a map.
std::set<std::string> keys_of_default(std::string_view text) {
  std::set<std::string> keys;
  if (!text.starts_with('{') || text == "{}") return keys;
  text = text.substr(1, text.size() - 2);
  while (!text.empty()) {
    keys.insert(std::string(text.substr(0, text.find(':'))));
    const auto comma = text.find(", ");
    text.remove_prefix(comma == std::string_view::npos ? text.size() : comma + 2);
  }
  return keys;
}

// Names and plain numbers are nearly all scalars of a file.
inline bool fits(GoKind kind, GoNode scalar, const GoView& view) {
  return kind == GoKind::string || (kind == GoKind::int_ && view.is_decimal) || view.is_null ||
         takes_scalar(kind, scalar);
}

bool has_merge_key(GoNode node) {
  for (std::size_t i = 0; node.kind() == NodeKind::mapping && i < node.size(); ++i)
    if (node.entry(i).key.is_merge_key()) return true;
  return false;
}

}  // namespace

void StrictReader::read_root(GoNode root) {
  if (!decoding_.enter(root, root.view())) return;
  if (root.is_marked()) return leave_open(any_struct, root, {});
  read_as_block(table_.root(), {.type = &any_struct}, root, {});
}

void StrictReader::read_raw(const FieldRow& row, Fields fields, GoNode node, const Path& path) {
  if (decoding_.is_over()) return;
  if (!maps_.empty()) maps_.clear();
  read_as_block(fields, {.row = &row, .type = &any_struct}, node, path);
}

void StrictReader::read_as_block(Fields fields, const Slot& slot, GoNode node, const Path& path) {
  if (node.kind() != NodeKind::mapping) {
    refuse(Fault::Kind::wrong_type, node, path, slot);
    return;
  }
  Block block{.slot = slot, .fields = fields};
  read_entries(block, node, path);
  for (const auto& entry : block.extensions)
    if (!decoding_.destination().take_extension(*slot.type, entry.name.string))
      refuse_name(block, entry, path.below(entry.name.string));
}

void StrictReader::share_maps(Fields from, Fields to) {
  for (const FieldRow* row = to.first(); row != nullptr; row = to.next(*row)) {
    const FieldRow* const same =
        row->known_to(version_) ? from.find(row->name, version_).row : nullptr;
    if (same == nullptr) continue;
    if (const auto keys = maps_.find(same); keys != maps_.end()) maps_[row] = keys->second;
    share_maps(Fields::of(*same), Fields::of(*row));
  }
}

bool StrictReader::read(const Slot& slot, GoNode node, const Path& path) {
  const GoView view = node.view();
  if (!decoding_.enter(node, view)) return false;
  decoding_.destination().store(slot, node, view);
  const bool good = slot.type->kind == GoKind::raw || read_value(slot, node, view, path);
  decoding_.leave(view);
  return good;
}

inline bool StrictReader::read_value(const Slot& slot, GoNode node, const GoView& view,
                                     const Path& path) {
  if (view.is_null && slot.of == Slot::Of::field) forget_maps(*slot.row);
  if (view.is_marked) {
    leave_open(*slot.type, node, path);
    return true;
  }
  if (!view.fits_its_tag) return refuse(Fault::Kind::wrong_tag, node, path);
  const OwnType* const own = view.keeps_old_value ? nullptr : own_types_.find(*slot.type, version_);
  return own != nullptr ? read_by_type(*own, slot, node, view, path)
                        : read_by_kind(slot, node, view, path);
}

bool StrictReader::read_by_type(const OwnType& own, const Slot& slot, GoNode node,
                                const GoView& view, const Path& path) {
  const std::size_t faults = decoding_.fault_count();
  const auto is_sound = [&] { return decoding_.fault_count() == faults && !decoding_.is_over(); };
  if (own.read == nullptr) {
    const bool good = read_by_kind(slot, node, view, path);
    if (is_sound()) ask(own.check_block, Fault::Kind::refused_block, slot, node, path);
    return good;
  }
  // Types follow merge keys without a budget, so the decoder follows them first.
  if (slot.type->kind == GoKind::map && has_merge_key(node)) read_any(node, decoding_, path);
  if (is_sound()) ask(own.read, Fault::Kind::wrong_type, slot, node, path);
  return is_sound();
}

inline bool StrictReader::read_by_kind(const Slot& slot, GoNode node, const GoView& view,
                                       const Path& path) {
  const GoKind kind = slot.type->kind;
  if (node.kind() == NodeKind::scalar)
    return fits(kind, node, view) || refuse(Fault::Kind::wrong_type, node, path, slot);
  const bool is_mapping = node.kind() == NodeKind::mapping;
  if (kind == GoKind::block && is_mapping) {
    if (!decoding_.destination().read_block(*this, slot, node, path))
      read_as_block(Fields::of(*slot.row), slot, node, path);
  } else if (kind == GoKind::map && is_mapping) {
    read_map(slot, node, path);
  } else if (kind == GoKind::list && !is_mapping) {
    read_list(slot, node, path);
  } else if (kind == GoKind::any) {
    read_any(node, decoding_, path);
  } else {
    return refuse(Fault::Kind::wrong_type, node, path, slot);
  }
  return true;
}

[[gnu::always_inline]] inline bool StrictReader::read_key(const GoType& type, const Entry& entry,
                                                          const Path& path) {
  if (!decoding_.enter(entry.key, entry.name)) return false;
  decoding_.leave(entry.name);
  if (!entry.name.fits_its_tag) return refuse(Fault::Kind::wrong_tag, entry.key, path);
  if (entry.key.kind() == NodeKind::scalar && fits(type.kind, entry.key, entry.name)) return true;
  const auto kind = type.kind == GoKind::any ? Fault::Kind::wrong_key : Fault::Kind::wrong_type;
  return refuse(kind, entry.key, path, {.type = &type});
}

// Each struct in a list or a map is a new one.
bool StrictReader::read_element(const Slot& slot, GoNode node, const Path& path) {
  if (slot.type->kind != GoKind::block) return read(slot, node, path);
  auto outer = std::exchange(maps_, {});
  const bool good = read(slot, node, path);
  maps_ = std::move(outer);
  return good;
}

void StrictReader::read_list(const Slot& slot, GoNode node, const Path& path) {
  const Slot item{slot.row, &table_.item_of(*slot.type), Slot::Of::item, true, node};
  for (std::size_t i = 0, size = node.size(); i < size && !decoding_.is_over(); ++i)
    read_element(item, node.item(i), path.at(i));
}

void StrictReader::read_map(const Slot& slot, GoNode node, const Path& path) {
  Keys of_element;
  Map map{slot, &of_element};
  if (slot.row->default_value.empty() && node.has_distinct_keys()) {
    map.keys = nullptr;
  } else if (slot.of == Slot::Of::field) {
    const auto [found, is_new] = maps_.try_emplace(slot.row);
    if (is_new) found->second = keys_of_default(slot.row->default_value);
    map.keys = &found->second;
  }
  read_entries(map, node, path);
}

template <class Into>
void StrictReader::read_entries(Into& into, GoNode mapping, const Path& path) {
  const yaml::DecodingOrder order(mapping);
  if (order.sorted_bytes() > 0 && !decoding_.charge(order.sorted_bytes() * for_sorted_byte)) return;
  Names done;
  for (std::size_t i = 0; i < order.size() && !decoding_.is_over(); ++i) {
    const auto [key, value, merged] = mapping.entry(order[i]);
    const Entry entry{mapping, key, value, key.view()};
    if (entry.name.is_merge_key)
      merge(into, value, path);
    else
      read_entry(into, entry, done, path);
  }
}

// Where the key is; of a list, the last item first, so that earlier ones win.
template <class Into>
void StrictReader::merge(Into& into, GoNode value, const Path& path) {
  if (value.is_marked()) return leave_open(any_struct, value, path);
  if (value.kind() != NodeKind::sequence || value.is_alias())
    return merge_mapping(into, value, path);
  for (std::size_t i = value.size(); i-- > 0 && !decoding_.is_over();)
    merge_mapping(into, value.item(i), path);
}

template <class Into>
void StrictReader::merge_mapping(Into& into, GoNode mapping, const Path& path) {
  if (mapping.kind() != NodeKind::mapping) {
    refuse(Fault::Kind::wrong_merge, mapping, path);
    return;
  }
  const GoView view = mapping.view();
  if (!decoding_.enter(mapping, view)) return;
  if (merge_depth_ == Decoding::max_merges)
    return decoding_.give_up(Fault::Kind::too_deep, mapping, path);
  if constexpr (std::is_same_v<Into, Block>) {  // each mapping starts the inline map anew
    into.extensions.clear();
    into.extension_names.clear();
  }
  ++merge_depth_;
  read_entries(into, mapping, path);
  --merge_depth_;
  decoding_.leave(view);
}

inline void StrictReader::read_entry(Map& map, const Entry& entry, Names& /*done*/,
                                     const Path& path) {
  const GoType& key = table_.key_of(*map.slot.type);
  const GoType& item = table_.item_of(*map.slot.type);
  if (!read_key(key, entry, path)) return;
  const auto name = entry.name.string;
  const Path below = path.below(item.is_secret() ? redacted_header_name(name) : name);
  const bool good =
      read_element({map.slot.row, &item, Slot::Of::entry, true, entry.key}, entry.value, below);
  if (good && map.keys != nullptr &&
      !map.keys->insert(go_key(entry.key, key.kind, decoding_.unequal_keys)).second)
    refuse(Fault::Kind::duplicate_key, entry.key, below, map.slot);
}

inline void StrictReader::read_entry(Block& block, const Entry& entry, Names& done,
                                     const Path& path) {
  if (entry.name.is_marked)
    return decoding_.destination().leave_open({entry.key, false, block.slot.row, entry.value},
                                              path);
  if (!read_key(name_of_field, entry, path)) return;
  const auto name = entry.name.string;
  const Path below = path.below(name);
  // Rows such as "<inline map>" are not fields.
  const auto [row, place] =
      name.starts_with('<') ? Fields::Found{} : block.fields.find(name, version_);
  if (row == nullptr) return read_unknown(block, entry, below);
  const Slot slot{row, &table_.type_of(*row), Slot::Of::field, block.slot.is_in_collection,
                  entry.key};
  if (done[place]) {  // go-yaml skips the value; whoever keeps it wants to know its faults
    refuse(Fault::Kind::duplicate_field, entry.key, below, slot);
    forget_maps(*row);
  }
  done[place] = true;
  read(slot, entry.value, below);
}

void StrictReader::read_unknown(Block& block, const Entry& entry, const Path& path) {
  const FieldRow* const row = block.fields.inline_map(version_);
  if (row == nullptr) return refuse_name(block, entry, path);
  const GoType& item = table_.item_of(table_.type_of(*row));
  read_element({row, &item, Slot::Of::entry, true, entry.key}, entry.value, path);
  if (block.extension_names.insert(entry.name.string).second)
    block.extensions.push_back(entry);
  else
    refuse(Fault::Kind::duplicate_key, entry.key, path, block.slot);
}

void StrictReader::ask(ReadOwnType type, Fault::Kind kind, const Slot& slot, GoNode node,
                       const Path& path) {
  // A type costs as much as a node; a block is asked for dozens of fields.
  if (!decoding_.charge_nodes(node.kind() == NodeKind::mapping ? 6 : 1)) return;
  auto refused = type(node, regexes_);
  regexes_.charge(decoding_.effort());
  // What a variable holds is not known.
  if (!refused || refused->node.is_marked()) return;
  decoding_.refuse({.kind = kind,
                    .node = refused->node ? refused->node : node,
                    .slot = slot,
                    .message = std::move(refused->message),
                    .hint = std::move(refused->hint),
                    .quoted_value = refused->quoted_value,
                    .may_be_new_name = refused->may_be_new_name},
                   path);
}

// What a marked string will be is unknown: a scalar is taken for a good one.
void StrictReader::leave_open(const GoType& type, GoNode marked, const Path& path) {
  const OwnType* const own = own_types_.find(type, version_);
  if (own != nullptr && own->read != nullptr) return;
  if (type.kind == GoKind::block || type.kind == GoKind::list || type.kind == GoKind::map)
    decoding_.destination().leave_open({marked, true}, path);
}

void StrictReader::forget_maps(const FieldRow& row) {
  maps_.erase(maps_.lower_bound(&row), maps_.upper_bound(&row + row.below));
}

bool StrictReader::refuse(Fault::Kind kind, GoNode node, const Path& path, const Slot& slot) {
  decoding_.refuse({.kind = kind, .node = node, .slot = slot}, path);
  return false;
}

void StrictReader::refuse_name(const Block& block, const Entry& entry, const Path& path) {
  decoding_.refuse({.kind = Fault::Kind::unknown_field,
                    .node = entry.key,
                    .slot = block.slot,
                    .fields = block.fields,
                    .mapping = entry.mapping,
                    .value = entry.value},
                   path);
}

}  // namespace tempo_admission::tempo
