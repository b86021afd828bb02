// Finds what a name means where several directories define it, as those of clusters do. Knows
// nothing of what is named.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <string_view>

#include "tempo_admission/discovery/installation.hpp"

namespace tempo_admission::discovery {

// Grows with the directories above both files. Then it counts whether they are in one directory,
// and last how many names their other directories share: "config/prod" and "deploy/prod".
[[nodiscard]] std::size_t closeness(std::string_view a, std::string_view b);

// Whether the directory of one file is that of the other, or above it.
[[nodiscard]] bool are_on_one_path(std::string_view a, std::string_view b);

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
    Best best;
    if (place.namespace_name.empty()) compare(name, place.file, best);
    compare(name + '\1' + place.namespace_name, place.file, best);
    compare(name + '\1', place.file, best);
    return best.item;
  }

 private:
  static constexpr int neighbours = 8;  // on each side
  struct Best {
    Item* item = nullptr;
    std::size_t score = 0;
  };

  void compare(const std::string& key, const std::string& file, Best& best) const {
    const auto named = items_.find(key);
    if (named == items_.end()) return;
    const auto& by_file = named->second;
    auto at = by_file.lower_bound(file);
    for (int i = 0; i < neighbours && at != by_file.begin(); ++i) --at;
    for (int i = 0; i <= 2 * neighbours && at != by_file.end(); ++i, ++at) {
      const std::size_t score = 2 * closeness(at->first, file) + (at->first == file ? 2 : 1);
      if (score > best.score) best = {at->second, score};
    }
  }

  std::map<std::string, std::map<std::string, Item*>> items_;
};

}  // namespace tempo_admission::discovery
