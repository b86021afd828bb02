// Infers from file locations which releases and objects are intended for the same cluster.
#pragma once

#include <cstddef>
#include <string>
#include <utility>
#include <vector>

#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/nearest.hpp"

namespace tempo_admission::discovery {

struct DeploymentSite {
  std::string file;
  std::string last_values;     // the last values file; tells apart releases in the same `file`
  std::string namespace_name;  // empty matches any namespace
};

[[nodiscard]] inline DeploymentSite deployment_site_of(const Installation& installation) {
  const bool has_layers = installation.release && !installation.release->layers.empty();
  return {.file = installation.place.file,
          .last_values = has_layers ? installation.release->layers.back().address.file
                                    : installation.place.file,
          .namespace_name = installation.recipe ? installation.recipe->namespace_name
                                                : installation.place.namespace_name};
}

// Returns the items in the site's namespace whose files are closest to `site` in the directory
// tree, including all ties. Each item must have a `site` member.
[[nodiscard]] auto find_closest_by_file_path(const DeploymentSite& site, auto& items) {
  std::vector<decltype(&items.front())> nearest;
  std::pair<std::size_t, std::size_t> best_score;
  for (auto& item : items) {
    const std::string& namespace_name = item.site.namespace_name;
    if (!namespace_name.empty() && !site.namespace_name.empty() &&
        namespace_name != site.namespace_name)
      continue;
    const std::pair score(path_closeness(site.file, item.site.file),
                          path_closeness(site.last_values, item.site.last_values));
    if (score < best_score) continue;
    if (score > best_score) nearest.clear();
    best_score = score;
    nearest.push_back(&item);
  }
  return nearest;
}

}  // namespace tempo_admission::discovery
