#include "discovery/installations/mounted_limits.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>
#include "discovery/installations/deployment_site.hpp"
#include "discovery/text/file_names.hpp"
#include "discovery/text/object.hpp"
#include "discovery/text/trees.hpp"
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/layers.hpp"
#include "tempo_admission/helm/tenants_chart.hpp"

namespace tempo_admission::discovery {
namespace {

constexpr std::string_view limits_key = "overrides.yaml";

// An installation that renders or mounts a ConfigMap.
struct ConfigMapUser {
  Installation* installation = nullptr;
  std::set<std::string> paths = {};  // where the installation mounts the limits
  DeploymentSite site = deployment_site_of(*installation);
};
using ConfigMapUsers =
    std::map<std::string, std::vector<ConfigMapUser>>;  // by the ConfigMap's name

// Collects the items of every list named `list`, at any depth. The charts accept these lists at the
// top level, in shared blocks and in each component.
void collect_list_items(const Value& values, std::string_view list,
                        std::vector<const Value*>& items) {
  for (const Value& item : items_at(values, list)) items.push_back(&item);
  for (const Member& member : values.members) collect_list_items(member.value, list, items);
}

void record_possible_overrides_mounts(Installation& installation, Documents& documents,
                                      ConfigMapUsers& mounters) {
  for (const Mount& mount : mounts_of(installation, documents)) {
    const bool has_limits = mount.source.empty() || mount.source == limits_key;
    if (!mount.object.starts_with("ConfigMap/") || !has_limits) continue;
    auto& users = mounters[std::string(name_of(mount.object))];
    if (users.empty() || users.back().installation != &installation)
      users.push_back({&installation});
    const auto file = mount.source.empty() ? '/' + std::string(limits_key) : "";
    users.back().paths.insert(normalize_path('/' + mount.path + file));
  }
}

}  // namespace

bool values_files_contain(const Installation& installation, Words words, Documents& documents) {
  return installation.release && !installation.is_rendered &&
         std::ranges::any_of(files_of(*installation.release), [&](const std::string& file) {
           return has_any_word(documents.text(file).value_or(""), words);
         });
}

std::vector<Mount> mounts_of(const Installation& installation, Documents& documents) {
  std::vector<Mount> mounts;
  for (const WorkloadContainer& reader : installation.readers) append(mounts, reader.mounts);
  if (!values_files_contain(installation, {"extraVolumeMounts"}, documents)) return mounts;
  const Value values = merge_values(*installation.release, documents).values.merged;
  std::vector<const Value*> volumes;
  std::vector<const Value*> volume_mounts;
  collect_list_items(values, "extraVolumes", volumes);
  collect_list_items(values, "extraVolumeMounts", volume_mounts);
  std::map<std::string, const Value*> by_name;
  for (const Value* volume : volumes) by_name.try_emplace(text_at(*volume, "name"), volume);
  for (const Value* volume_mount : volume_mounts)
    if (const auto volume = by_name.find(text_at(*volume_mount, "name")); volume != by_name.end())
      add_volume_mounts(*volume->second, *volume_mount, mounts);
  return mounts;
}

void link_tenant_limits_to_installations(std::span<Installation> installations,
                                         Documents& documents) {
  ConfigMapUsers producers;
  for (Installation& installation : installations)
    if (values_files_contain(installation, {"tenantsByName", "otherTenants"}, documents))
      producers[helm::limits_config_map_name(merge_values(*installation.release, documents).values)]
          .push_back({&installation});
  producers.erase("");
  if (producers.empty()) return;
  ConfigMapUsers mounters;
  for (Installation& installation : installations)
    record_possible_overrides_mounts(installation, documents, mounters);
  for (const auto& [name, releases] : producers) {
    for (const ConfigMapUser& tempo : mounters[name]) {
      const auto nearest_releases = find_closest_by_file_path(tempo.site, releases);
      if (nearest_releases.size() != 1 ||
          std::ranges::count(find_closest_by_file_path(nearest_releases[0]->site, mounters[name]),
                             &tempo) == 0)
        continue;
      for (const std::string& path : tempo.paths)
        tempo.installation->mounted_limits.push_back(
            {path, name, nearest_releases[0]->installation->place});
    }
  }
}

}  // namespace tempo_admission::discovery
