#include "tempo_admission/tempo/field_tree.hpp"

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "tempo/config/gone_fields.hpp"
#include "tempo/schema/schema.hpp"
#include "tempo/schema/tempo_fields.hpp"
#include "tempo/strict/types/type_reader.hpp"
#include "tempo_admission/base/words.hpp"

namespace tempo_admission::tempo {
namespace {

using Takes = FieldNode::Takes;

constexpr std::array<std::pair<FieldType, Takes>, 14> known_takes = {{
    {FieldType::section, Takes::block},
    {FieldType::sections, Takes::list},
    {FieldType::floats, Takes::list},
    {FieldType::string, Takes::scalar},
    {FieldType::go_duration, Takes::scalar},
    {FieldType::prometheus_duration, Takes::scalar},
    {FieldType::int_, Takes::number},
    {FieldType::uint32, Takes::number},
    {FieldType::uint64, Takes::number},
    {FieldType::float_, Takes::number},
    {FieldType::bool_, Takes::boolean},
    {FieldType::flags, Takes::map},
    {FieldType::texts, Takes::map},
    {FieldType::secrets, Takes::map},
}};

// Some lists of strings may be written as maps or as text.
Takes takes_of(FieldType type) {
  const auto* const known =
      std::ranges::find(known_takes, type, &std::pair<FieldType, Takes>::first);
  return known == known_takes.end() ? Takes::anything : known->second;
}

FieldNode node_of(const FieldSpec& spec, Version version) {
  FieldNode node{.name = std::string(spec.name), .takes = takes_of(spec.type)};
  for (const FieldSpec& child : spec.children)
    if (child.known_to(version)) node.children.push_back(node_of(child, version));
  return node;
}

Takes takes_of(const GoType& type) {
  if (const auto* own = find_own_type(type.name); own != nullptr && own->read != nullptr)
    return Takes::anything;
  if (type.kind == GoKind::time) return Takes::scalar;
  if (type.kind == GoKind::list) return Takes::list;
  // Prometheus's headers are a struct around an inline map.
  if (type.kind == GoKind::map || type.name == "config.Headers") return Takes::map;
  return takes_of(field_type(type));
}

void add_fields(const Fields& fields, Version version, FieldNode& block) {
  for (const auto* row = fields.first(); row != nullptr; row = fields.next(*row)) {
    if (!row->known_to(version)) continue;
    const GoType& type = config_fields().type_of(*row);
    FieldNode node{.name = std::string(row->name),
                   .takes = takes_of(type),
                   .default_value = std::string(row->default_value)};
    add_fields(Fields::of(*row), version, node);
    // In angle brackets: what no file can name.
    if (row->name == legacy_overrides)
      block.old_forms.push_back(std::move(node));
    else if (!row->name.starts_with('<'))
      block.children.push_back(std::move(node));
  }
}

std::set<std::string_view> all_field_names() {
  const auto& of_tenants = Schema::compiled_in().names();
  std::set<std::string_view> names(of_tenants.begin(), of_tenants.end());
  for (const FieldRow& row : config_fields().root().rows) names.insert(row.name);
  for (const GoneField& gone : gone_fields())
    for (const auto name : names_in_path(gone.path)) names.insert(name);
  return names;
}

// "caches" or "caches[2]".
bool is_field_or_item(std::string_view part) {
  static const auto names = all_field_names();
  const auto name = part.substr(0, part.find('['));
  return names.contains(name) && part.find_first_not_of("[0123456789]", name.size()) == part.npos;
}

}  // namespace

FieldNode tenant_field_tree(Version version) {
  const auto& schema = Schema::compiled_in();
  FieldNode tenant = node_of(schema.scoped(), version);
  if (version < Version::v3_0)  // which refuses the flat format unless it is enabled
    tenant.old_forms.push_back(node_of(schema.legacy(), version));
  return tenant;
}

FieldNode config_field_tree(Version version) {
  FieldNode file;
  file.takes = Takes::block;
  add_fields(config_fields().root(), version, file);
  return file;
}

std::string without_unknown_names(std::string_view path) {
  std::string shown;
  for (const auto part : names_in_path(path)) {
    const bool is_first = shown.empty();
    const bool is_known = is_field_or_item(part);
    shown.append(is_first ? "" : ".").append(is_known ? part : "<redacted>");
    if (!is_known && !is_first) break;
  }
  return shown;
}

}  // namespace tempo_admission::tempo
