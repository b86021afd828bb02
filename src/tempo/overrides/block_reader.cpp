#include "tempo/overrides/block_reader.hpp"

#include <algorithm>
#include <iterator>
#include <numeric>
#include <string>
#include <utility>

#include "tempo/findings/messages.hpp"
#include "tempo/schema/entry_cursor.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo/values/values.hpp"

namespace tempo_admission::tempo {

using yaml::GoNode;
using yaml::NodeKind;

namespace {

bool is_held(const auto* map, GoNode key) {
  return map != nullptr && map->names.contains(key.as_string());
}

bool has_entries(const FieldSpec& spec) {
  return spec.type == FieldType::section || spec.type == FieldType::sections ||
         spec.type == FieldType::flags || spec.type == FieldType::texts ||
         spec.type == FieldType::secrets;
}

bool is_below(std::string_view path, std::string_view above) {
  return path.starts_with(above) && (path.size() == above.size() || path[above.size()] == '.');
}

}  // namespace

void refuse_duplicate(Report& report, GoNode key, const Path& path) {
  // If the keys are equal as written, the yaml room has already reported them.
  if (report.locate(code::duplicate_key, position_of(key), path)) return;
  report.add(code::duplicate_key, position_of(key), path, [&] { return duplicate_message(key); });
}

void BlockReader::start(std::string_view tenant, Format format) {
  tenant_ = tenant;
  format_ = format;
  mentioned_.reset();
  forget_fields();
  written_keys_.clear();
  unread_fields_.clear();
  placeholders_.clear();
  nulls_.clear();
  map_parts_.clear();
  merged_maps_.clear();
}

void BlockReader::note_key(const FieldSpec& spec, GoNode key) {
  if (has_entries(spec) && list_depth_ == 0 && !merging_)
    written_keys_.push_back({spec.path, position_of(key)});
}

void BlockReader::note_unread(const FieldSpec& spec) {
  if (list_depth_ == 0) unread_fields_.emplace_back(spec.path);
}

// Of a list of blocks, only the list itself is a field.
void BlockReader::note_placeholder(std::string_view path, GoNode node) {
  if (path.empty() && !charge(node)) return;  // fields were charged before
  Field field{std::string(path.substr(0, path.find("[]"))), {}};
  field.value.value = node.kind() == NodeKind::scalar ? std::string(node.text()) : flow_text(node);
  field.value.has_placeholder = true;
  field.value.position = position_of(node);
  placeholders_.push_back(std::move(field));
}

// What such a key brings is a part of what is unknown: with another value, it is another change.
void BlockReader::note_open_entry(std::string_view path, const yaml::GoEntry& entry) {
  if (!charge_whole(entry.value)) return;
  const auto count = placeholders_.size();
  note_placeholder(path, entry.key);
  if (placeholders_.size() > count)
    std::get<std::string>(placeholders_.back().value.value) += ": " + flow_text(entry.value);
}

// go-yaml v2 decodes what is merged first: a null of a mapping that comes later empties it.
bool BlockReader::is_below_null(const FieldSpec& spec) const {
  return std::any_of(nulls_.begin(), nulls_.end(),
                     [&](std::string_view null) { return is_below(spec.path, null); });
}

bool BlockReader::is_env_placeholder(GoNode node) const {
  if (!settings_.expand_env) return false;
  if (node.kind() == NodeKind::scalar) return has_env_reference(node);
  if (node.kind() != NodeKind::sequence) return false;
  for (std::size_t i = 0; i < node.size(); ++i)
    if (has_env_reference(node.item(i))) return true;
  return false;
}

// A short anchor can bring a long string to every tenant: its bytes are copied for each.
bool BlockReader::charge(GoNode value) {
  constexpr std::uint64_t for_byte = 100;  // instructions, the search for credentials among them
  const auto kind = value.kind();
  std::uint64_t bytes = kind == NodeKind::scalar ? value.as_string().size() : 0;
  for (std::size_t i = 0; kind != NodeKind::scalar && i < value.size(); ++i) {
    const auto item = kind == NodeKind::mapping ? value.entry(i).value : value.item(i);
    if (item.kind() == NodeKind::scalar) bytes += item.text().size();
  }
  return settings_.yaml.effort->spend(steps_of(bytes * for_byte), "reading the tenants");
}

bool BlockReader::charge_whole(GoNode value) {
  constexpr std::uint64_t for_node = 1000;  // instructions
  if (!settings_.yaml.effort->spend(steps_of(value.weight() * for_node), "reading the tenants"))
    return false;
  std::vector<GoNode> open = {value};
  while (!open.empty()) {
    const GoNode node = open.back();
    open.pop_back();
    if (!charge(node)) return false;
    for (std::size_t i = 0; i < node.size(); ++i) {
      const auto item = node.kind() == NodeKind::mapping ? node.entry(i).value : node.item(i);
      if (item.kind() != NodeKind::scalar) open.push_back(item);
    }
  }
  return true;
}

bool BlockReader::is_emptied_by(const FieldSpec& spec, GoNode scalar) {
  if (!scalar.is_null()) return false;
  if (list_depth_ > 0 || is_emptied(spec)) return true;
  nulls_.push_back(spec.path);
  if (!has_entries(spec)) written_keys_.push_back({spec.path, position_of(scalar)});
  const auto is_emptied_here = [&](const auto& map) { return is_below(map.spec->path, spec.path); };
  std::erase_if(map_parts_, is_emptied_here);
  std::erase_if(merged_maps_, is_emptied_here);
  return true;
}

// False where nothing is left to read: null, no effort left, or a value that the environment gives.
bool BlockReader::is_to_be_read(const FieldSpec& spec, GoNode value) {
  const bool is_scalar = value.kind() == NodeKind::scalar;
  if (is_scalar && is_emptied_by(spec, value)) return false;
  const bool is_section = spec.type == FieldType::section;
  if (!is_section && !is_emptied(spec)) mentioned_.set(spec.order);
  // The fields of a section are charged one by one.
  if ((!is_section || is_scalar) && !charge(value)) return false;
  if (!is_scalar || !is_env_placeholder(value)) return true;
  note_placeholder(spec.path, value);
  return false;
}

void BlockReader::read_field(const FieldSpec& spec, GoNode value, const Path& path) {
  if (!is_to_be_read(spec, value)) return;
  switch (spec.type) {
    case FieldType::section:
      return read_section(spec, value, path);
    case FieldType::sections:
      return read_sections(spec, value, path);
    case FieldType::flags:
    case FieldType::texts:
    case FieldType::secrets:
      return read_map(spec, value, path);
    case FieldType::any:
      return read_any(value, path);
    default:
      return read_leaf(spec, value, path);
  }
}

void BlockReader::read_section(const FieldSpec& section, GoNode block, const Path& path) {
  if (block.kind() != NodeKind::mapping) return refuse_value(section, block, path);
  EntryCursor entries(block);
  std::bitset<max_fields> seen;
  std::size_t source = 0;
  while (const auto* entry = entries.next()) {
    if (source != entries.source()) seen.reset();  // one mapping's keys may repeat another's
    source = entries.source();
    const MergeScope merging(*this, source > 0);
    const auto name = entry->key.as_string();
    const auto field_path = path.below(name);
    const auto* spec = fields_by_name_.find(section, name);
    if (spec == nullptr) {
      refuse_name(section, block, *entry, field_path);
      continue;
    }
    const auto index = static_cast<std::size_t>(spec - section.children.data());
    if (seen[index]) refuse_duplicate(report_, entry->key, field_path);
    seen.set(index);
    note_key(*spec, entry->key);
    report_.note_field(spec->differs_between_versions);
    read_field(*spec, entry->value, field_path);
  }
}

void BlockReader::read_sections(const FieldSpec& list, GoNode node, const Path& path) {
  if (node.kind() != NodeKind::sequence) return refuse_value(list, node, path);
  ++list_depth_;
  for (std::size_t i = 0; i < node.size(); ++i) {
    const auto item = node.item(i);
    const bool null = item.kind() == NodeKind::scalar && item.is_null();
    if (null) continue;
    if (is_env_placeholder(item))
      note_placeholder(list.path, item);
    else
      read_section(list, item, path.at(i));
  }
  --list_depth_;
  hold(list, node, path, blocks_value(list, node));
}

void BlockReader::read_map(const FieldSpec& map, GoNode node, const Path& path) {
  if (node.kind() != NodeKind::mapping) return refuse_value(map, node, path);
  std::vector<std::string> keys;
  std::vector<Field> fields;
  const auto repeats = repeated_names(node, key_search_);
  const auto* before = map_before(map);
  EntryCursor entries(node);
  for (std::size_t i = 0; const auto* entry = entries.next(); ++i) {
    const auto [key, value, merged] = *entry;
    const auto name =
        map.type == FieldType::secrets ? redacted_header_name(key.as_string()) : key.as_string();
    const auto entry_path = path.below(name);
    if (repeats.contains(i) || is_held(before, key)) refuse_duplicate(report_, key, entry_path);
    if (loses_value(key)) continue;
    keys.emplace_back(name);
    if (is_env_placeholder(key)) note_placeholder(map.path, key);
    if (auto read = read_entry(map, value)) {
      read->has_placeholder = is_env_placeholder(value);
      fields.push_back({std::string(map.path) + "." + keys.back(), std::move(*read)});
    } else {
      refuse_entry(map, value, entry_path);
    }
  }
  hold_map(map, node, path, std::move(keys), before);
  if (list_depth_ > 0 || is_emptied(map)) return;
  orders_.insert(orders_.end(), fields.size(), map.order);
  std::ranges::move(fields, std::back_inserter(fields_));
}

void BlockReader::hold_map(const FieldSpec& map, GoNode node, const Path& path,
                           std::vector<std::string> keys, const MergedMap* before) {
  auto held = list_value(std::move(keys), position_of(node));
  held.is_map = true;
  if (before != nullptr) {
    hold_more(map, node, path, std::move(held), *before);
  } else {
    hold(map, node, path, std::move(held));
  }
  if (list_depth_ == 0) map_parts_.push_back({&map, node});
}

// What merged mappings give to a Go map is added to it: no key may come twice.
const BlockReader::MergedMap* BlockReader::map_before(const FieldSpec& spec) {
  if (!merging_ || list_depth_ > 0) return nullptr;
  const auto is_of_map = [&](const auto& held) { return held.spec == &spec; };
  for (const auto& part : map_parts_)
    if (is_of_map(part)) add_to_map(part);
  std::erase_if(map_parts_, is_of_map);
  const auto found = std::find_if(merged_maps_.begin(), merged_maps_.end(), is_of_map);
  return found == merged_maps_.end() ? nullptr : &*found;
}

void BlockReader::add_to_map(MapPart part) {
  auto found = std::find_if(merged_maps_.begin(), merged_maps_.end(),
                            [&](const MergedMap& map) { return map.spec == part.spec; });
  if (found == merged_maps_.end())
    found = merged_maps_.insert(found, MergedMap{.spec = part.spec, .nodes = {}, .names = {}});
  found->nodes.push_back(part.node);
  EntryCursor entries(part.node);
  while (const auto* entry = entries.next()) found->names.insert(entry->key.as_string());
}

// A rule looks at the whole map again.
void BlockReader::hold_more(const FieldSpec& map, GoNode node, const Path& path, FieldValue more,
                            const MergedMap& before) {
  constexpr std::uint64_t for_name = 500;  // instructions
  if (is_emptied(map) || !settings_.yaml.effort->spend(steps_of(before.names.size() * for_name),
                                                       "reading the tenants"))
    return;
  Rules::compiled_in().check(map, {settings_, report_, tenant_, path, node, more, before.nodes});
  const auto place = places_[map.order];
  if (place == 0) return;
  auto& held = fields_[place - 1].value;
  auto& names = std::get<std::vector<std::string>>(held.value);
  for (auto& name : std::get<std::vector<std::string>>(more.value))
    names.push_back(std::move(name));
  held.text += (held.text.empty() || more.text.empty() ? "" : ",") + more.text;
}

void BlockReader::read_leaf(const FieldSpec& spec, GoNode node, const Path& path) {
  auto value = read_value(spec, node);
  if (value) return hold(spec, node, path, std::move(*value));
  if (is_env_placeholder(node)) return note_placeholder(spec.path, node);
  refuse_value(spec, node, path);
}

// Go's `any` accepts everything except a duplicate key.
void BlockReader::read_any(GoNode node, const Path& path) {
  if (const auto key = repeated_value(node))
    refuse_duplicate(report_, key, path.below(key.as_string()));
}

void BlockReader::read_lost_field(const FieldSpec& section, const yaml::GoEntry& entry,
                                  const Path& path) {
  if (is_env_placeholder(entry.key)) return note_open_entry(section.path, entry);
  read_any(entry.value, path);
}

void BlockReader::hold(const FieldSpec& spec, GoNode node, const Path& path, FieldValue&& value) {
  if (is_emptied(spec)) return;
  if (merging_ && value_of(spec) != nullptr) return;  // the mapping's own value takes precedence
  const Reading reading{settings_, report_, tenant_, path, node, value};
  check_number(spec, reading);
  Rules::compiled_in().check(spec, reading);
  if (list_depth_ > 0) return;
  value.has_placeholder = !value.is_map && is_env_placeholder(node);
  fields_.emplace_back(std::string(spec.path), std::move(value));
  orders_.push_back(spec.order);
  if (places_[spec.order] == 0) places_[spec.order] = static_cast<std::uint32_t>(fields_.size());
}

void BlockReader::refuse_value(const FieldSpec& spec, GoNode node, const Path& path) {
  note_unread(spec);
  const auto bad = bad_item(spec, node);
  if (!bad) {
    report_.add(
        code::wrong_type, position_of(node), path,
        [&] { return wrong_type_message(spec, Part::whole, node); },
        [&] { return wrong_type_repair(spec, node); });
    return;
  }
  // Reported at the list, or at the item if that is on another line.
  const auto list_position = position_of(node);
  const auto item_position = position_of(bad->node);
  report_.add(code::wrong_type,
              item_position.line == list_position.line ? list_position : item_position,
              path.at(bad->item), [&] { return wrong_type_message(spec, Part::item, bad->node); });
}

void BlockReader::refuse_entry(const FieldSpec& map, GoNode value, const Path& path) {
  const auto entry = std::string(map.path) + "." + std::string(path.name);
  if (is_env_placeholder(value)) return note_placeholder(entry, value);
  if (list_depth_ == 0) unread_fields_.push_back(entry);
  report_.add(code::wrong_type, position_of(value), path,
              [&] { return wrong_type_message(map, Part::item, value); });
}

// Tempo 3.0 looks for extensions among the fields of a tenant.
bool BlockReader::is_extension(const FieldSpec& section, GoNode key) const {
  const auto& known = settings_.extensions;
  return section.path.empty() && list_depth_ == 0 && settings_.version >= Version::v3_0 &&
         std::find(known.begin(), known.end(), key.as_string()) != known.end();
}

// Only the extension knows its fields.
void BlockReader::read_extension(const yaml::GoEntry& entry, const Path& path) {
  unread_fields_.emplace_back(entry.key.as_string());
  read_any(entry.value, path);
}

void BlockReader::refuse_name(const FieldSpec& section, GoNode mapping, const yaml::GoEntry& entry,
                              const Path& path) {
  if (is_env_placeholder(entry.key)) return note_open_entry(section.path, entry);
  if (is_extension(section, entry.key)) return read_extension(entry, path);
  // Instructions, measured with callgrind, rounded up.
  constexpr std::uint64_t for_name = 6'000;
  constexpr std::uint64_t for_thorough_search = 1'800'000;
  constexpr std::uint64_t for_quick_search = 40'000;
  constexpr std::string_view doing = "describing what is wrong";
  Effort& effort = *settings_.yaml.effort;
  if (!effort.spend(steps_of(for_name), doing)) return;  // which is an error of its own
  const auto search = unknown_names_ < max_searches ? Search::thorough : Search::quick;
  const UnknownKey unknown_key{section, mapping, entry, settings_.version, format_, search};
  const UnknownField unknown(unknown_key);
  ++unknown_names_;
  const bool may_be_new = settings_.is_newer && &unknown.code() != &code::other_version_field;
  report_.add(may_be_new ? code::newer_field : unknown.code(), position_of(entry.key), path, [&] {
    const auto cost = search == Search::quick ? for_quick_search : for_thorough_search;
    return effort.spend(steps_of(cost), doing) ? unknown.words() : Message{"unknown field", {}};
  });
}

const FieldValue* BlockReader::value_of(const FieldSpec& spec) const {
  const auto place = places_[spec.order];
  return place == 0 ? nullptr : &fields_[place - 1].value;
}

std::vector<Field> BlockReader::take_fields() {
  std::vector<Field> fields;
  if (std::ranges::is_sorted(orders_)) {
    fields = std::move(fields_);
  } else {
    std::vector<std::size_t> places(fields_.size());
    std::iota(places.begin(), places.end(), std::size_t{0});
    std::ranges::stable_sort(places, {}, [&](std::size_t place) { return orders_[place]; });
    fields.reserve(fields_.size());
    for (const auto place : places) fields.push_back(std::move(fields_[place]));
  }
  forget_fields();
  fields_.reserve(fields.size());  // the next tenant is often like this one
  return fields;
}

void BlockReader::forget_fields() {
  for (const auto order : orders_) places_[order] = 0;
  orders_.clear();
  fields_.clear();
}

}  // namespace tempo_admission::tempo
