// What the limits of all tenants have in common with those of one: values that Tempo loads and
// users regret.
#include <algorithm>
#include <cstdint>
#include <string>
#include <variant>
#include <vector>

#include "tempo/config/rules/config_rule.hpp"
#include "tempo/rules/rule.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo/schema/tempo_fields.hpp"
#include "tempo_admission/tempo/settings.hpp"

namespace tempo_admission::tempo {
namespace {

// What Tempo does not start with is reported elsewhere.
bool is_bare_duration(const FieldSpec& spec, yaml::GoNode node, const FieldValue& value) {
  const auto* const number = std::get_if<std::int64_t>(&value.value);
  return spec.type == FieldType::go_duration && number != nullptr && *number > 0 &&
         !std::holds_alternative<std::string>(node.value());
}

// A limit that has a rule, or that may lack a unit.
struct Ruled {
  const FieldSpec* spec;
  std::string path;                         // in tempo.yaml
  void (*check)(const Reading&) = nullptr;  // null: only the unit matters
};

const std::vector<Ruled>& ruled_limits() {
  static const std::vector<Ruled> limits = [] {
    std::vector<Ruled> found;
    std::vector<FieldRule> rules = generator_rules();
    for (const FieldRule& rule : limit_rules())
      if (rule.check == check_size_in_bytes) rules.push_back(rule);
    for (const auto* spec : Schema::compiled_in().rows()) {
      const auto rule = std::find_if(rules.begin(), rules.end(),
                                     [&](const FieldRule& one) { return one.path == spec->path; });
      const auto check = rule == rules.end() ? nullptr : rule->check;
      if (check != nullptr || spec->type == FieldType::go_duration)
        found.push_back({spec, std::string(defaults_prefix) + std::string(spec->path), check});
      if (check == check_size_in_bytes)
        found.push_back({spec, "overrides.<legacy>." + std::string(spec->legacy_path), check});
    }
    return found;
  }();
  return limits;
}

}  // namespace

void check_default_limits(const ConfigReading& reading) {
  if (!reading.values().mentions("overrides")) return;
  OverridesSettings settings;
  settings.version = reading.version();
  for (const auto& [spec, name, check] : ruled_limits()) {
    const auto node = reading.node(name);
    const auto value = node ? read_value(*spec, node) : std::nullopt;
    if (!value) continue;
    if (reading.settings().expand_env && (has_env_reference(node) || has_open_item(node))) continue;
    const std::string written_name = path_in_file(name);
    const Path path{.name = written_name};
    const Reading field{settings, reading.report(), defaults_block, path, node, *value};
    if (is_bare_duration(*spec, node, *value)) check_number(*spec, field);
    if (check != nullptr) check(field);
  }
}

}  // namespace tempo_admission::tempo
