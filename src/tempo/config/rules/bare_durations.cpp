// Reports durations in tempo.yaml that lack a unit.
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "tempo/config/decoded_config.hpp"
#include "tempo/config/rules/config_rule.hpp"
#include "tempo/findings/path.hpp"
#include "tempo/findings/report.hpp"
#include "tempo/schema/field_table.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo/schema/tempo_fields.hpp"
#include "tempo/strict/types/block_fields.hpp"
#include "tempo/values/values.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/yaml/go_document.hpp"
#include "tempo_admission/yaml/kinds.hpp"

namespace tempo_admission::tempo {
namespace {

// Returns the dotted path of a field, which must not be inside a list or a map.
std::string dotted_path_of_field(const FieldRow& target_row) {
  std::string path;
  Fields fields = config_fields().root();
  for (const FieldRow* row = fields.first(); row != &target_row;) {
    if (!row->holds(target_row)) {
      row = fields.next(*row);
      continue;
    }
    path.append(row->name) += '.';
    fields = Fields::of(*row);
    row = fields.first();
  }
  return path.append(target_row.name);
}

// Suggests a unit based on the field's default. This is a guess, so the hint says "if you mean".
std::string missing_unit_hint(std::int64_t number, std::string_view default_value) {
  constexpr std::int64_t largest_guessed = 9999;
  if (number > largest_guessed) return "write it with a unit: h, m, s or ms";
  const auto suggest = [](std::int64_t count, const char* unit, const char* unit_name) {
    return std::to_string(count) + unit + " if you mean " + unit_name;
  };
  if (default_value.find('h') != std::string_view::npos)
    return "write " + suggest(number, "h", "hours") + ", or " + suggest(number * 24, "h", "days");
  if (default_value.ends_with("ms")) return "write " + suggest(number, "ms", "milliseconds");
  return "write " + suggest(number, "s", "seconds") + ", or " + suggest(number, "m", "minutes");
}

// Reports each duration without a unit at or below `node`. The recursion is bounded, because it
// follows the built-in table of Tempo's fields.
void check_durations_have_units(const FieldRow& row, yaml::GoNode node, const Path& path,
                                const ConfigReading& reading) {
  if (config_fields().type_of(row).kind == GoKind::duration)
    return check_bare_duration(node, path, row.default_value, reading);
  if (row.below == 0) return;
  if (node.kind() == yaml::NodeKind::sequence)
    for (std::size_t i = 0; i < node.size(); ++i)
      if (node.item(i).kind() == yaml::NodeKind::mapping)
        check_durations_have_units(row, node.item(i), path.at(i), reading);
  for (const auto& entry : BlockFields(node).entries())
    if (const auto* field = Fields::of(row).find(entry.key.as_string(), reading.version()).row)
      check_durations_have_units(*field, entry.value, path.below(field->name), reading);
}

}  // namespace

void check_bare_duration(yaml::GoNode node, const Path& path, std::string_view default_value,
                         const ConfigReading& reading) {
  constexpr std::int64_t second = 1'000'000'000;
  const auto number = node.kind() == yaml::NodeKind::scalar ? go_int(node.value()) : std::nullopt;
  if (!number || *number <= 0 || *number % second == 0) return;
  reading.report().add(code::config_bare_duration, position_of(node), path, [&] {
    const bool deletes_blocks = last_of(path.name) == "block_retention";
    return Message{std::to_string(*number) + " has no unit; Tempo reads it as " +
                       duration_text(*number) + " (nanoseconds)" +
                       (deletes_blocks ? " and deletes every block at once" : ""),
                   missing_unit_hint(*number, default_value)};
  });
}

void check_bare_durations(const std::vector<Stored>& stored, const ConfigReading& reading) {
  std::set<const FieldRow*> rows;
  for (const auto& [row, node, is_null] : stored) {
    const auto kind = config_fields().type_of(*row).kind;
    const bool is_list_of_blocks = kind == GoKind::list && row->below > 0;
    if (is_null || (kind != GoKind::duration && !is_list_of_blocks)) continue;
    if (is_list_of_blocks || !std::holds_alternative<std::string>(node.value())) rows.insert(row);
  }
  for (const FieldRow* row : rows) {
    const auto path = dotted_path_of_field(*row);
    const auto node = reading.node(path);
    // The values below overrides.defaults are checked separately, like the limits of a tenant.
    if (node && !path.starts_with(defaults_prefix))
      check_durations_have_units(*row, node, Path{.name = path_in_file(path)}, reading);
  }
}

// If a duration lacks its unit, every other diagnostic about that value gets the same hint to add
// the unit, because that is the likely cause.
void advise_units_first(Diagnostics& diagnostics) {
  std::map<Position, std::string> hints;
  for (const Diagnostic& diagnostic : diagnostics)
    if (diagnostic.code == code::config_bare_duration.code)
      hints.emplace(diagnostic.position, diagnostic.hint);
  for (Diagnostic& diagnostic : diagnostics)
    if (const auto hint = hints.find(diagnostic.position); hint != hints.end())
      diagnostic.hint = hint->second;
}

}  // namespace tempo_admission::tempo
