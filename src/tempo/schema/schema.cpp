#include "tempo/schema/schema.hpp"

#include <algorithm>

#include "tempo/schema/tempo_fields.hpp"

namespace tempo_admission::tempo {
namespace {

FieldType type_in_tenant(const GoType& type) {
  if (type.name == "model.Duration") return FieldType::prometheus_duration;
  const bool has_secrets = type.kind == GoKind::map && overrides_fields().item_of(type).is_secret();
  return has_secrets ? FieldType::secrets : field_type(type);
}

FieldValue::Unit unit_of(FieldType type, std::string_view name) {
  if (type == FieldType::go_duration || type == FieldType::prometheus_duration)
    return FieldValue::Unit::duration;
  const bool is_size =
      (type == FieldType::int_ || type == FieldType::uint64) && name.find("_bytes") != name.npos;
  return is_size ? FieldValue::Unit::bytes : FieldValue::Unit::none;
}

bool is_safe_text(FieldType type) {
  return type == FieldType::string || type == FieldType::strings || type == FieldType::texts ||
         type == FieldType::sections || type == FieldType::any;
}

// "" if the legacy format has no name of its own for the field.
std::string_view flat_name_of(std::string_view path) {
  const Fields keys = Fields::of(*overrides_fields().root().first());
  for (const FieldRow* row = keys.first(); row != nullptr; row = keys.next(*row)) {
    const TenantKey& key = tenant_key_of(*row);
    if (key.format == TenantKey::In::flat && key.path == path) return row->name;
  }
  return {};
}

// `order` counts the fields so far.
FieldSpec scoped_spec(const FieldRow& row, std::uint16_t& order) {
  FieldSpec spec;
  spec.name = row.name;
  spec.path = tenant_key_of(row).path;
  spec.legacy_path = flat_name_of(spec.path);
  spec.type = type_in_tenant(overrides_fields().type_of(row));
  spec.unit = unit_of(spec.type, spec.name);
  spec.versions = row.versions;
  if (spec.type != FieldType::section) spec.order = order++;
  spec.has_safe_text = is_safe_text(spec.type);
  const Fields fields = Fields::of(row);
  for (const FieldRow* child = fields.first(); child != nullptr; child = fields.next(*child))
    spec.children.push_back(scoped_spec(*child, order));
  std::ranges::sort(spec.children, {}, &FieldSpec::name);
  return spec;
}

// Adds the fields of a section to the legacy format, under their flat names.
void add_flat(const FieldSpec& section, FieldSpec& legacy) {
  for (const auto& field : section.children) {
    add_flat(field, legacy);
    if (field.legacy_path.empty()) continue;
    FieldSpec& flat = legacy.children.emplace_back(field);
    flat.name = field.legacy_path;
    flat.is_flat = true;
  }
}

}  // namespace

const FieldSpec* FieldSpec::child(std::string_view child_name) const {
  const auto found = std::lower_bound(
      children.begin(), children.end(), child_name,
      [](const FieldSpec& spec, std::string_view wanted) { return spec.name < wanted; });
  return found != children.end() && found->name == child_name ? &*found : nullptr;
}

const Schema& Schema::compiled_in() {
  static const Schema schema;
  return schema;
}

Schema::Schema() : tenants_(*overrides_fields().root().first()), by_row_(tenants_.below + 1U) {
  const Fields keys = Fields::of(tenants_);
  std::uint16_t order = 0;
  for (const FieldRow* row = keys.first(); row != nullptr; row = keys.next(*row)) {
    const auto format = tenant_key_of(*row).format;
    if (format == TenantKey::In::flat || row->name.starts_with('<')) continue;
    scoped_.children.push_back(scoped_spec(*row, order));
    if (format == TenantKey::In::both) legacy_.children.push_back(scoped_.children.back());
  }
  add_flat(scoped_, legacy_);
  for (auto* root : {&scoped_, &legacy_}) std::ranges::sort(root->children, {}, &FieldSpec::name);
  index(tenants_, legacy_);
  rows_.clear();
  index(tenants_, scoped_);
}

void Schema::index(const FieldRow& row, const FieldSpec& spec) {
  by_row_[static_cast<std::size_t>(&row - &tenants_)] = &spec;
  if (spec.type != FieldType::section) rows_.push_back(&spec);
  if (!spec.name.empty()) names_.insert(spec.name);
  const Fields fields = Fields::of(row);
  for (const FieldRow* below = fields.first(); below != nullptr; below = fields.next(*below))
    if (const FieldSpec* child = spec.child(below->name)) index(*below, *child);
}

const FieldSpec* Schema::find(std::string_view scoped_path) const {
  if (scoped_path.ends_with('.')) return nullptr;
  const FieldSpec* spec = &scoped_;
  while (spec != nullptr && !scoped_path.empty()) {
    const auto name = scoped_path.substr(0, scoped_path.find('.'));
    scoped_path.remove_prefix(std::min(scoped_path.size(), name.size() + 1));
    spec = spec->child(name);
  }
  return spec;
}

const FieldSpec* Schema::find_map_of(std::string_view entry_path) const {
  const auto found = std::ranges::find_if(rows_, [&](const FieldSpec* map) {
    return is_map(map->type) && entry_path.size() > map->path.size() &&
           entry_path.starts_with(map->path) && entry_path[map->path.size()] == '.';
  });
  return found == rows_.end() ? nullptr : *found;
}

}  // namespace tempo_admission::tempo
