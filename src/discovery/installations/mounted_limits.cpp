#include "discovery/installations/mounted_limits.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>
#include "discovery/installations/site.hpp"
#include "discovery/text/file_names.hpp"
#include "discovery/text/object.hpp"
#include "discovery/text/trees.hpp"
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/layers.hpp"
#include "tempo_admission/helm/tenants_chart.hpp"

namespace tempo_admission::discovery {
namespace {

constexpr std::string_view key_of_limits = "overrides.yaml";

// An installation that renders or mounts a ConfigMap.
struct User {
  Installation* installation = nullptr;
  std::set<std::string> paths = {};  // at which it has the limits
  Site site = site_of(*installation);
};
using Users = std::map<std::string, std::vector<User>>;  // by the ConfigMap's name

// The charts take these lists at the top, in shared blocks and for each component.
void add_items(const Value& values, std::string_view list, std::vector<const Value*>& items) {
  for (const Value& item : items_at(values, list)) items.push_back(&item);
  for (const Member& member : values.members) add_items(member.value, list, items);
}

void add_mounter(Installation& one, Documents& documents, Users& mounters) {
  for (const Mount& mount : mounts_of(one, documents)) {
    const bool has_limits = mount.source.empty() || mount.source == key_of_limits;
    if (!mount.object.starts_with("ConfigMap/") || !has_limits) continue;
    auto& users = mounters[std::string(name_of(mount.object))];
    if (users.empty() || users.back().installation != &one) users.push_back({&one});
    const auto file = mount.source.empty() ? '/' + std::string(key_of_limits) : "";
    users.back().paths.insert(normalize_path('/' + mount.path + file));
  }
}

}  // namespace

bool values_files_contain(const Installation& one, Words words, Documents& documents) {
  return one.release && !one.is_rendered &&
         std::ranges::any_of(files_of(*one.release), [&](const std::string& file) {
           return has_any_word(documents.text(file).value_or(""), words);
         });
}

std::vector<Mount> mounts_of(const Installation& one, Documents& documents) {
  std::vector<Mount> mounts;
  for (const WorkloadContainer& reader : one.readers) append(mounts, reader.mounts);
  if (!values_files_contain(one, {"extraVolumeMounts"}, documents)) return mounts;
  const Value values = merge_values(*one.release, documents).values.merged;
  std::vector<const Value*> volumes;
  std::vector<const Value*> uses;
  add_items(values, "extraVolumes", volumes);
  add_items(values, "extraVolumeMounts", uses);
  std::map<std::string, const Value*> by_name;
  for (const Value* volume : volumes) by_name.try_emplace(text_at(*volume, "name"), volume);
  for (const Value* use : uses)
    if (const auto volume = by_name.find(text_at(*use, "name")); volume != by_name.end())
      add_volume_mounts(*volume->second, *use, mounts);
  return mounts;
}

void add_mounted_limits(std::span<Installation> installations, Documents& documents) {
  Users makers;
  for (Installation& one : installations)
    if (values_files_contain(one, {"tenantsByName", "otherTenants"}, documents))
      makers[helm::limits_config_map_name(merge_values(*one.release, documents).values)].push_back(
          {&one});
  makers.erase("");
  if (makers.empty()) return;
  Users mounters;
  for (Installation& one : installations) add_mounter(one, documents, mounters);
  for (const auto& [name, releases] : makers) {
    for (const User& tempo : mounters[name]) {
      const auto meant = nearest_to(tempo.site, releases);
      if (meant.size() != 1 ||
          std::ranges::count(nearest_to(meant[0]->site, mounters[name]), &tempo) == 0)
        continue;
      for (const std::string& path : tempo.paths)
        tempo.installation->mounted_limits.push_back({path, name, meant[0]->installation->place});
    }
  }
}

}  // namespace tempo_admission::discovery
