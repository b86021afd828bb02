// Sources: statefulset.yaml and _helpers.tpl of the chart tempo, and _pod.tpl of tempo-distributed.
#include "helm/chart_pods.hpp"

#include <span>
#include <string>
#include <string_view>
#include <vector>
#include "helm/chart_data.hpp"
#include "helm/installation.hpp"
#include "helm/value_trees.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/helm/pod_spec.hpp"
#include "tempo_admission/helm/texts.hpp"

namespace tempo_admission::helm {
namespace {

bool is_of_single_chart(const ChartContainer& container) {
  return container.name == "tempo";
}

// The key of the values for this container alone: "backendWorker".
std::string_view own_block_of(const ChartContainer& container) {
  const std::string_view tag = container.tags.front();
  return tag.substr(0, tag.find('.'));
}

// The items of the lists of this name in each block that applies to the container, its own last.
std::vector<Value> items_for(const ChartContainer& container, const Installation& installation,
                             std::string_view list) {
  std::vector<Value> items;
  const auto add = [&](const Value* block) {
    if (block == nullptr) return;
    const auto more = items_at(*block, list);
    items.insert(items.end(), more.begin(), more.end());
  };
  if (!is_of_single_chart(container)) {
    const Value* outer = installation.outer_global;
    const bool is_passed_down = outer != nullptr && find_member(*outer, list) != nullptr;
    add(is_passed_down ? outer : find_member(*installation.values, "global"));
    add(find_member(*installation.values, "defaults"));
  }
  add(find_member(*installation.values, own_block_of(container)));
  return items;
}

// A release whose name nobody says is taken for "tempo".
std::string full_name_of(const Installation& installation) {
  const Value& values = *installation.values;
  if (const auto given = string_of(find_member(values, "fullnameOverride")); !given.empty())
    return std::string(given);
  const auto other_name = string_of(find_member(values, "nameOverride"));
  const std::string name(other_name.empty() ? "tempo" : other_name);
  const std::string release =
      installation.release->name.empty() ? "tempo" : installation.release->name;
  return release.find(name) == std::string::npos ? release + '-' + name : release;
}

std::string volume_named(std::string_view name, std::span<const Value> volumes) {
  for (const Value& volume : volumes)
    if (text_at(volume, "name") == name) return lasting_volume(volume);
  return {};
}

}  // namespace

Environment environment_in_chart(const ChartContainer& container,
                                 const Installation& installation) {
  const auto declared = declared_variables(items_for(container, installation, "extraEnvFrom"),
                                           items_for(container, installation, "extraEnv"));
  return environment_of(declared, [&](const std::string& object) {
    const auto& known = installation.release->objects;
    return known.contains(object) ? known.at(object) : unknown_data();
  });
}

std::vector<FileSystem> mounts_in_chart(const ChartContainer& container,
                                        const Installation& installation) {
  const Value& values = *installation.values;
  const bool is_single = is_of_single_chart(container);
  std::vector<FileSystem> mounts;
  std::string claim;
  if (is_single && is_true(find_path(values, "persistence.enabled"))) {
    claim = claim_of_template("storage", full_name_of(installation));
    mounts.push_back({.path = "/var/tempo", .volume = claim});
  }
  const auto of_component = items_for(container, installation, "extraVolumes");
  const auto volumes = is_single ? items_at(values, "extraVolumes") : std::span(of_component);
  for (const Value& mount : items_for(container, installation, "extraVolumeMounts")) {
    const auto name = text_at(mount, "name");
    const auto volume = name == "storage" && !claim.empty() ? claim : volume_named(name, volumes);
    mounts.push_back({.path = std::string(string_of(find_member(mount, "mountPath"))),
                      .volume = mounted_part(volume, mount)});
  }
  return mounts;
}

}  // namespace tempo_admission::helm
