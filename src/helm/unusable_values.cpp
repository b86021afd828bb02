#include "helm/unusable_values.hpp"

#include <algorithm>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "helm/chart_config.hpp"
#include "helm/chart_data.hpp"
#include "helm/installation.hpp"
#include "helm/value_trees.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/helm/text_search.hpp"
#include "tempo_admission/helm/texts.hpp"

namespace tempo_admission::helm {
namespace {

// Returns whether all blocks that enclose `shape.path` are enabled. The chart's templates read the
// value only in that case.
bool are_enclosing_blocks_enabled(const Value& user_values, const RequiredValueType& shape) {
  const auto off_by_default = split(shape.required_switches, ' ');
  const std::string_view path = shape.path;
  for (auto dot = path.find('.'); dot != std::string_view::npos; dot = path.find('.', dot + 1)) {
    const std::string key = path_below(path.substr(0, dot), "enabled");
    const Value* enabled = find_path(user_values, key);
    if (enabled == nullptr ? is_one_of(key, off_by_default) : !is_true(enabled)) return false;
  }
  return true;
}

// Helm passes an umbrella chart's `global` down to subcharts, where it overrides their own.
const Member* find_inherited_global(const Installation& installation, std::string_view path) {
  constexpr std::string_view global = "global.";
  if (installation.outer_global == nullptr || !path.starts_with(global)) return nullptr;
  return member_at(*installation.outer_global, path.substr(global.size()));
}

bool has_wrong_value_type(const Member* member, const Value& user_values,
                          const RequiredValueType& shape) {
  if (member == nullptr || is_null(member->value)) return false;
  const Value* value = &member->value;
  const bool may_be_substituted = string_of(value).find_first_of("${") != std::string_view::npos;
  const bool may_be_yaml = string_of(value).find_first_of(":[\n") != std::string_view::npos;
  const bool is_tolerated = shape.may_be_empty && (!is_true(value) || may_be_yaml);
  const bool fits = value->kind == (shape.is_list ? NodeKind::sequence : NodeKind::mapping);
  return !fits && !may_be_substituted && !is_tolerated &&
         are_enclosing_blocks_enabled(user_values, shape);
}

std::string hint_for_required_type(const RequiredValueType& shape, const Value& value,
                                   const ChartRelease& release) {
  if (shape.is_list) return "write each item after a '- '";
  if (!release.keys.contains(shape.path)) return "write each entry as 'KEY: VALUE'";
  const std::string text = text_at(value, "");
  const bool is_switch =
      is_one_of(text, {"true", "false"}) && !release.ignores(shape.path, "enabled");
  return is_switch
             ? "write {enabled: " + text + '}'
             : "write its keys below it, such as " + first_few(release.keys.at(shape.path), 3);
}

void report_wrong_value_types(const Installation& installation,
                              std::span<const ChartValues> releases, const Texts& texts,
                              Diagnostics& findings) {
  const Value& user_values = *installation.values;
  const ChartRelease& newest = *releases.back().release;
  // Helm may not fail if the user replaces the default tempo.yaml template, because that template
  // may be the only one that reads the key.
  const bool is_certain = (!installation.label || has_nearest_record(*installation.label)) &&
                          !has_any_path(user_values, {"config", "useExternalConfig"});
  for (const RequiredValueType& shape : newest.shapes) {
    const Member* inherited = find_inherited_global(installation, shape.path);
    const Member* local = member_at(user_values, shape.path);
    const Member* member = inherited != nullptr ? inherited : local;
    if (!has_wrong_value_type(member, user_values, shape)) continue;
    const std::string path = (member == local ? installation.root : "") + std::string(shape.path);
    findings.push_back(diagnostic(
        code::values_not_rendered, texts.place(*member),
        "Helm fails: " + in_quotes(path) + " must be a " + (shape.is_list ? "list" : "mapping"),
        hint_for_required_type(shape, member->value, newest), path));
    const bool holds_for_all = std::ranges::all_of(releases, [&](const ChartValues& candidate) {
      return std::ranges::count(candidate.release->shapes, shape.path, &RequiredValueType::path) >
             0;
    });
    if (!is_certain || !holds_for_all) lower_to_warning(findings.back());
  }
}

// The chart `tempo` renders `extraArgs` as "-KEY=VALUE". For a list, KEY is the item's index.
void report_extra_args_written_as_list(const Installation& installation, const Texts& texts,
                                       Diagnostics& findings) {
  const Member* flags = member_at(*installation.values, "tempo.extraArgs");
  if (flags == nullptr || flags->value.items.empty()) return;
  const std::string path = installation.root + "tempo.extraArgs";
  findings.push_back(diagnostic(
      code::manifest_unknown_flag, texts.place(*flags),
      "the chart turns the list " + in_quotes(path) + " into the flag -0: Tempo would not start",
      "write a mapping without the dashes, such as {config.expand-env: true}", path));
}

void report_components_ignoring_defaults(const Installation& installation,
                                         const ChartValues& values, const Texts& texts,
                                         Diagnostics& findings) {
  const auto& containers = values.release->containers;
  if (std::ranges::none_of(containers, &ChartContainer::takes_defaults)) return;
  std::vector<std::string_view> keys;
  std::vector<std::string_view> blocks;
  for (const ChartContainer& container : containers) {
    if (container.takes_defaults() || !values.hold(container.conditions)) continue;
    for (const std::string_view key :
         {"extraEnv", "extraEnvFrom", "extraVolumes", "extraVolumeMounts"}) {
      if (!values.hold({path_below("defaults", key),
                        '!' + path_below(container.top_level_values_key(), key)}))
        continue;
      if (!is_one_of(key, keys)) keys.push_back(key);
      if (!is_one_of(container.top_level_values_key(), blocks))
        blocks.push_back(container.top_level_values_key());
    }
  }
  if (keys.empty()) return;
  findings.push_back(diagnostic(
      code::values_ignored_key, texts.place(*member_at(*values.users, "defaults")),
      "the chart " + values.release->label() + " does not give the " + joined(keys) +
          " of 'defaults' to: " + joined(blocks),
      "repeat them there, or use the chart 2.25.4 or later", installation.root + "defaults"));
}

}  // namespace

void report_unusable_values(const Installation& installation, std::span<const ChartValues> releases,
                            const Texts& texts, Diagnostics& findings) {
  if (!installation.label && !installation.is_named) return;
  report_wrong_value_types(installation, releases, texts, findings);
  if (releases.back().release->name == "tempo")
    report_extra_args_written_as_list(installation, texts, findings);
  if (installation.label)
    report_components_ignoring_defaults(installation, releases.back(), texts, findings);
}

}  // namespace tempo_admission::helm
