// Resolves ambiguous names by file location. If several directories define the same name, such as
// one directory for each cluster, the definition closest to the referring file wins.
#pragma once

#include <cstddef>
#include <iterator>
#include <map>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include "tempo_admission/base/gap.hpp"

namespace tempo_admission::discovery {

// Scores how close two files are in the directory tree; higher means closer. The number of common
// parent directories counts most. Among ties, files in the same directory win. Next come paths with
// more directory names in common, such as "prod" in "config/prod" and "deploy/prod".
[[nodiscard]] std::size_t path_closeness(std::string_view a, std::string_view b);

// Returns whether two files are in the same directory, or one file's directory contains the
// other's.
[[nodiscard]] bool are_in_nested_directories(std::string_view a, std::string_view b);

// An index that finds the item with a given name whose file is closest to a location. `Item` may be
// const.
template <class Item>
class ClosestFileIndex {
 public:
  // `item` must outlive this index.
  void add(const std::string& name, const Place& place, Item& item) {
    items_[name + '\1' + place.namespace_name].try_emplace(place.file, &item);
    items_[name].try_emplace(place.file, &item);
  }

  // Returns the closest item with this name in the namespace of `place`, or null if there is none.
  // An empty namespace matches any namespace. Takes logarithmic time, because it compares only the
  // files that are adjacent in sort order.
  [[nodiscard]] Item* find(const std::string& name, const Place& place) const {
    constexpr int neighbours = 8;  // on each side
    const std::string& namespace_name = place.namespace_name;
    Item* best = nullptr;
    std::size_t best_score = 0;
    for (const std::string& key :
         {namespace_name.empty() ? name : name + '\1' + namespace_name, name + '\1'}) {
      const auto found = items_.find(key);
      if (found == items_.end()) continue;
      const auto& by_file = found->second;
      auto candidate =
          std::ranges::prev(by_file.lower_bound(place.file), neighbours, by_file.begin());
      for (int i = 0; i <= 2 * neighbours && candidate != by_file.end(); ++i, ++candidate) {
        const auto score = 2 * path_closeness(candidate->first, place.file) +
                           (candidate->first == place.file ? 2 : 1);
        if (score > best_score) std::tie(best, best_score) = std::pair(candidate->second, score);
      }
    }
    return best;
  }

 private:
  std::map<std::string, std::map<std::string, Item*>> items_;
};

}  // namespace tempo_admission::discovery
