#include "tempo/config/field_places.hpp"

#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "tempo/schema/field_table.hpp"
#include "tempo/schema/tempo_fields.hpp"
#include "tempo/strict/decoding.hpp"
#include "tempo/strict/types/type_reader.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/tempo/moved_fields.hpp"
#include "tempo_admission/tempo/settings.hpp"
#include "tempo_admission/tempo/version.hpp"
#include "tempo_admission/yaml/go_document.hpp"
#include "tempo_admission/yaml/kinds.hpp"

namespace tempo_admission::tempo {
namespace {

using yaml::GoNode;
using yaml::NodeKind;

// To bound the work for one hint, only this many nested keys of a misplaced block are validated.
// Any further keys are assumed to be valid.
constexpr std::size_t max_keys_of_moved_block = 32;

bool has_custom_unmarshaler(const GoType& type) {
  const auto* custom_type = find_own_type(type.name);
  return custom_type != nullptr && custom_type->read != nullptr;
}

// A list or map with a custom unmarshaler may have several forms, such as "a,b" and [a, b].
bool accepts_any_node_kind(const GoType& type) {
  if (type.kind != GoKind::list && type.kind != GoKind::map) return type.kind == GoKind::any;
  return has_custom_unmarshaler(type);
}

NodeKind node_kind_for(GoKind kind) {
  if (kind == GoKind::block || kind == GoKind::map) return NodeKind::mapping;
  return kind == GoKind::list ? NodeKind::sequence : NodeKind::scalar;
}

bool field_accepts_nested_value(const FieldRow& row, GoNode value, Version version,
                                std::size_t& keys_left) {
  const GoType& type = config_fields().type_of(row);
  if (value.kind() == NodeKind::scalar && has_custom_unmarshaler(type)) return true;
  if (!takes(row, value)) return false;
  for (std::size_t i = 0; type.kind == GoKind::block && i < value.size() && keys_left > 0; ++i) {
    --keys_left;
    const yaml::GoEntry entry = value.entry(i);
    const FieldRow* field = Fields::of(row).find(entry.key.as_string(), version).row;
    if (field == nullptr || !field_accepts_nested_value(*field, entry.value, version, keys_left))
      return false;
  }
  return true;
}

bool field_accepts_nested_value(const FieldRow& row, GoNode value, Version version) {
  std::size_t keys_left = max_keys_of_moved_block;
  return field_accepts_nested_value(row, value, version, keys_left);
}

// Returns whether the component with this top-level key does not run, so that a hint should not
// point there. Tempo 2.8 to 2.10 accept the settings of Tempo 3's components, but are assumed to
// run one only if it is a -target. If the backend workers run, they replace the compactor.
bool is_component_not_running(std::string_view top_level_key, const ConfigSettings& settings) {
  if (settings.version >= Version::v3_0) return false;
  const auto is_target = [&](std::string_view name) { return is_one_of(name, settings.targets); };
  if (top_level_key == "compactor") return is_target("backend-worker") && !is_target("compactor");
  if (top_level_key.starts_with("backend_")) return !is_target("backend-worker");
  if (top_level_key.starts_with("live_store")) return !is_target("live-store");
  return is_one_of(top_level_key, {"block_builder", "ingest"}) && !is_target("block-builder");
}

// Returns the dotted path that `rows` spell, as a destination for a key that is now in `block`.
// Returns an empty string if the key cannot be moved there: the path enters a tenant's limits, or a
// list or map that does not already contain `block`.
std::string path_if_valid_move_destination(std::span<const FieldRow* const> rows,
                                           std::string_view block) {
  std::string path;
  for (const FieldRow* row : rows) {
    path.append(path.empty() ? "" : ".").append(row->name);
    const GoKind kind = config_fields().type_of(*row).kind;
    const bool enters_items = row != rows.back() && (kind == GoKind::list || kind == GoKind::map);
    if (row->name.starts_with('<') || path == "overrides.defaults" ||
        (enters_items && !is_at_or_below(block, path)))
      return {};
  }
  return path;
}

// The scheduler has the same compaction settings as the workers, but only workers delete blocks.
bool is_scheduler_retention(std::string_view path) {
  return is_at_or_below(path, "backend_scheduler") &&
         (path.ends_with("block_retention") || path.ends_with(".compaction.compaction"));
}

}  // namespace

bool takes(const FieldRow& row, GoNode value) {
  const auto& type = config_fields().type_of(row);
  const bool is_scalar = value.kind() == NodeKind::scalar;
  if (accepts_any_node_kind(type) || (is_scalar && value.is_null())) return true;
  return value.kind() == node_kind_for(type.kind) && (!is_scalar || takes_scalar(type.kind, value));
}

bool field_accepts_kind(std::string_view path, NodeKind kind, Version version) {
  const FieldRow* row = config_fields().find(path, version);
  if (row == nullptr) return false;
  const GoType& type = config_fields().type_of(*row);
  return accepts_any_node_kind(type) || kind == node_kind_for(type.kind) ||
         (kind == NodeKind::scalar && has_custom_unmarshaler(type));
}

bool works_at(std::string_view path, GoNode value, Version version) {
  const FieldRow* row = config_fields().find(path, version);
  return row != nullptr && versions_with(path).contains(minor_of(version)) &&
         field_accepts_nested_value(*row, value, version);
}

std::vector<std::string> other_places(std::string_view block, std::string_view name, GoNode value,
                                      const ConfigSettings& settings) {
  constexpr std::size_t max_paths = 2;
  std::vector<const FieldRow*> rows_from_top;
  std::vector<std::string> paths;
  for (const FieldRow& row : config_fields().root().rows) {
    rows_from_top.resize(row.depth);
    rows_from_top.push_back(&row);
    if (row.name != name || row.depth == 0 || !row.known_to(settings.version)) continue;
    const std::string_view top_level_key = rows_from_top.front()->name;
    if (is_component_not_running(top_level_key, settings) && !is_at_or_below(block, top_level_key))
      continue;
    std::string path = path_if_valid_move_destination(rows_from_top, block);
    if (path.empty() || is_scheduler_retention(path) ||
        !field_accepts_nested_value(row, value, settings.version))
      continue;
    if (paths.size() == max_paths) return {};
    paths.push_back(std::move(path));
  }
  return paths;
}

}  // namespace tempo_admission::tempo
