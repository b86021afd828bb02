// Which of several releases and objects are meant for one cluster, going by where they are written.
#pragma once

#include <cstddef>
#include <string>
#include <utility>
#include <vector>

#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/nearest.hpp"

namespace tempo_admission::discovery {

struct Site {
  std::string file;
  std::string last_values;     // the environments of one file differ in their values
  std::string namespace_name;  // empty: any
};

[[nodiscard]] inline Site site_of(const Installation& one) {
  const bool has_layers = one.release && !one.release->layers.empty();
  return {.file = one.place.file,
          .last_values = has_layers ? one.release->layers.back().address.file : one.place.file,
          .namespace_name = one.recipe ? one.recipe->namespace_name : one.place.namespace_name};
}

// Those of the site's namespace that no other one is nearer than. Each item has a `site`.
[[nodiscard]] auto nearest_to(const Site& site, auto& items) {
  std::vector<decltype(&items.front())> nearest;
  std::pair<std::size_t, std::size_t> most;
  for (auto& item : items) {
    const std::string& space = item.site.namespace_name;
    if (!space.empty() && !site.namespace_name.empty() && space != site.namespace_name) continue;
    const std::pair own(path_closeness(site.file, item.site.file),
                        path_closeness(site.last_values, item.site.last_values));
    if (own < most) continue;
    if (own > most) nearest.clear();
    most = own;
    nearest.push_back(&item);
  }
  return nearest;
}

}  // namespace tempo_admission::discovery
