// Finds what a name means where several directories define it, as those of clusters do. Knows
// nothing of what is named.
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

// Grows with the directories above both files. Then it counts whether they are in one directory,
// and last how many names their other directories share: "config/prod" and "deploy/prod".
[[nodiscard]] std::size_t path_closeness(std::string_view a, std::string_view b);

// Whether the directory of one file is that of the other, or above it.
[[nodiscard]] bool are_in_nested_directories(std::string_view a, std::string_view b);

// `Item` may be const.
template <class Item>
class Nearest {
 public:
  // The item must outlive this.
  void add(const std::string& name, const Place& place, Item& item) {
    items_[name + '\1' + place.namespace_name].try_emplace(place.file, &item);
    items_[name].try_emplace(place.file, &item);
  }

  // The closest item of the place's namespace; one that names no namespace may be in any. Null if
  // there is none. Takes logarithmic time, because only neighbours in the order are compared.
  [[nodiscard]] Item* find(const std::string& name, const Place& place) const {
    constexpr int neighbours = 8;  // on each side
    const std::string& space = place.namespace_name;
    Item* best = nullptr;
    std::size_t most = 0;
    for (const std::string& key : {space.empty() ? name : name + '\1' + space, name + '\1'}) {
      const auto named = items_.find(key);
      if (named == items_.end()) continue;
      const auto& by_file = named->second;
      auto at = std::ranges::prev(by_file.lower_bound(place.file), neighbours, by_file.begin());
      for (int i = 0; i <= 2 * neighbours && at != by_file.end(); ++i, ++at) {
        const auto score =
            2 * path_closeness(at->first, place.file) + (at->first == place.file ? 2 : 1);
        if (score > most) std::tie(best, most) = std::pair(at->second, score);
      }
    }
    return best;
  }

 private:
  std::map<std::string, std::map<std::string, Item*>> items_;
};

}  // namespace tempo_admission::discovery
