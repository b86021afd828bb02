#include "discovery/installations/stray_values.hpp"

#include <algorithm>
#include <string>
#include <string_view>

#include "discovery/text/file_names.hpp"
#include "discovery/text/repository.hpp"
#include "discovery/text/trees.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/layers.hpp"

namespace tempo_admission::discovery {
namespace {

// Top-level keys of Tempo's charts that affect how traces are handled.
constexpr std::string_view tempo_chart_keys =
    "backendScheduler backendWorker compactor distributor global_overrides ingest ingester "
    "liveStore metricsGenerator multitenancyEnabled overrides per_tenant_overrides persistence "
    "querier queryFrontend receivers retention storage traces";

// A value with a YAML anchor may be used elsewhere through an alias.
bool has_anchor(const Value& value) {
  return (value.source && !value.source.anchor().empty()) ||
         std::ranges::any_of(value.members, has_anchor, &Member::value);
}

// Returns whether a top-level key looks like a setting for Tempo. A block with only `enabled` does
// not count, because it serves as a dependency's condition.
bool is_intended_for_tempo(const Member& member) {
  const auto is_setting = [](const Member& child) { return child.key != "enabled"; };
  if (has_anchor(member.value)) return false;
  if (says_tempo(member.key)) return std::ranges::any_of(member.value.members, is_setting);
  return is_listed(member.key, tempo_chart_keys) &&
         (!member.value.members.empty() || !text_at(member.value, "").empty());
}

bool is_read_by_chart(const std::string& key, const std::string& directory,
                      Repository& repository) {
  const auto dependencies_file =
      repository.find_first_file(directory, {"requirements.yaml", "Chart.yaml"});
  const auto is_configured_by_key = [&](const Value& dependency) {
    return text_at_or(dependency, "alias", text_at(dependency, "name")) == key;
  };
  const auto mentions_key = [&](std::string_view file) {
    return has_any_word(repository.documents.text(std::string(file)).value_or(""),
                        {"Values." + key, '"' + key + '"'});
  };
  const auto dependencies =
      items_at(repository.documents.root_value_of(dependencies_file), "dependencies");
  const bool is_undeclared_subchart =
      !repository.find_first_file(directory + "charts/" + key + '/', {"Chart.yaml"}).empty() &&
      std::ranges::none_of(dependencies,
                           [&](auto& dependency) { return text_at(dependency, "name") == key; });
  return is_undeclared_subchart || std::ranges::any_of(dependencies, is_configured_by_key) ||
         std::ranges::any_of(repository.names.files_with_prefix(directory + "templates/"),
                             mentions_key);
}

}  // namespace

void record_values_outside_tempo_subchart(Installation& installation, Repository& repository) {
  if (!installation.release || !installation.recipe || installation.release->subchart.empty())
    return;
  const std::string& subchart = installation.release->subchart;
  const std::string& chart = installation.recipe->chart_file;
  const MergedValues merged = merge_values(*installation.release, repository.documents);
  if (!merged.is_enabled) return;
  for (const Member& member : merged.values.merged.members) {
    if (member.key == subchart.substr(0, subchart.find('.')) || !is_intended_for_tempo(member))
      continue;
    if (!chart.empty() &&
        is_read_by_chart(member.key, std::string(directory_of(chart)), repository))
      continue;
    installation.release->stray_keys.push_back(member.key);
  }
}

}  // namespace tempo_admission::discovery
