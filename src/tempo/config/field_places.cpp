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

// The budget for one hint pays for this many keys. The rest of a larger block is taken on trust.
constexpr std::size_t max_keys_of_moved_block = 32;

bool reads_itself(const GoType& type) {
  const auto* own = find_own_type(type.name);
  return own != nullptr && own->read != nullptr;
}

// Lists and maps that read themselves may be written otherwise: "a,b", [a, b].
bool is_open(const GoType& type) {
  if (type.kind != GoKind::list && type.kind != GoKind::map) return type.kind == GoKind::any;
  return reads_itself(type);
}

NodeKind node_kind_for(GoKind kind) {
  if (kind == GoKind::block || kind == GoKind::map) return NodeKind::mapping;
  return kind == GoKind::list ? NodeKind::sequence : NodeKind::scalar;
}

bool takes_all_of(const FieldRow& row, GoNode value, Version version, std::size_t& keys_left) {
  const GoType& type = config_fields().type_of(row);
  if (value.kind() == NodeKind::scalar && reads_itself(type)) return true;
  if (!takes(row, value)) return false;
  for (std::size_t i = 0; type.kind == GoKind::block && i < value.size() && keys_left > 0; ++i) {
    --keys_left;
    const yaml::GoEntry entry = value.entry(i);
    const FieldRow* field = Fields::of(row).find(entry.key.as_string(), version).row;
    if (field == nullptr || !takes_all_of(*field, entry.value, version, keys_left)) return false;
  }
  return true;
}

bool takes_all_of(const FieldRow& row, GoNode value, Version version) {
  std::size_t keys_left = max_keys_of_moved_block;
  return takes_all_of(row, value, version, keys_left);
}

// Tempo 2.8 to 2.10 load the blocks of Tempo 3's components, which are optional there. So one is
// taken to run only if a target names it. The workers then replace the compactor.
bool is_idle_component(std::string_view top, const ConfigSettings& settings) {
  if (settings.version >= Version::v3_0) return false;
  const auto is_target = [&](std::string_view name) { return is_one_of(name, settings.targets); };
  if (top == "compactor") return is_target("backend-worker") && !is_target("compactor");
  if (top.starts_with("backend_")) return !is_target("backend-worker");
  if (top.starts_with("live_store")) return !is_target("live-store");
  return is_one_of(top, {"block_builder", "ingest"}) && !is_target("block-builder");
}

// Returns the path of the last of the rows, which start at the top of the file. It is empty if a
// field of `block` cannot move there: into the item of another list, or into a tenant's limits.
std::string reachable_path(std::span<const FieldRow* const> rows, std::string_view block) {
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

// The scheduler has the workers' settings for compaction, but only the workers delete blocks.
bool is_retention_of_scheduler(std::string_view path) {
  return is_at_or_below(path, "backend_scheduler") &&
         (path.ends_with("block_retention") || path.ends_with(".compaction.compaction"));
}

}  // namespace

bool takes(const FieldRow& row, GoNode value) {
  const auto& type = config_fields().type_of(row);
  const bool is_scalar = value.kind() == NodeKind::scalar;
  if (is_open(type) || (is_scalar && value.is_null())) return true;
  return value.kind() == node_kind_for(type.kind) && (!is_scalar || takes_scalar(type.kind, value));
}

bool field_accepts_kind(std::string_view path, NodeKind kind, Version version) {
  const FieldRow* row = config_fields().find(path, version);
  if (row == nullptr) return false;
  const GoType& type = config_fields().type_of(*row);
  return is_open(type) || kind == node_kind_for(type.kind) ||
         (kind == NodeKind::scalar && reads_itself(type));
}

bool works_at(std::string_view path, GoNode value, Version version) {
  const FieldRow* row = config_fields().find(path, version);
  return row != nullptr && versions_with(path).contains(minor_of(version)) &&
         takes_all_of(*row, value, version);
}

std::vector<std::string> other_places(std::string_view block, std::string_view name, GoNode value,
                                      const ConfigSettings& settings) {
  constexpr std::size_t max_places = 2;
  std::vector<const FieldRow*> rows_from_top;
  std::vector<std::string> places;
  for (const FieldRow& row : config_fields().root().rows) {
    rows_from_top.resize(row.depth);
    rows_from_top.push_back(&row);
    if (row.name != name || row.depth == 0 || !row.known_to(settings.version)) continue;
    const std::string_view top = rows_from_top.front()->name;
    if (is_idle_component(top, settings) && !is_at_or_below(block, top)) continue;
    std::string path = reachable_path(rows_from_top, block);
    if (path.empty() || is_retention_of_scheduler(path) ||
        !takes_all_of(row, value, settings.version))
      continue;
    if (places.size() == max_places) return {};
    places.push_back(std::move(path));
  }
  return places;
}

}  // namespace tempo_admission::tempo
