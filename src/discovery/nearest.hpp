// Finds what a name means where several directories define it, as those of clusters and overlays
// do. Knows nothing of what is named.
#pragma once

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <map>
#include <string>
#include <utility>

#include "discovery/file_names.hpp"
#include "tempo_admission/discovery/file_facts.hpp"

namespace tempo_admission::discovery {

template <class Item>
class Nearest {
 public:
  // The item must outlive this.
  void add(const std::string& name, const Place& place, const Item& item) {
    items_[name].try_emplace(key_of(place), &item);
  }

  // The item that shares the most with the place: directories, then the file, then the namespace.
  // Null if nothing has the name. Takes logarithmic time, because it is a neighbour in the order.
  [[nodiscard]] const Item* find(const std::string& name, const Place& place) const {
    const auto named = items_.find(name);
    if (named == items_.end()) return nullptr;
    const auto key = key_of(place);
    const auto next = named->second.lower_bound(key);
    if (next == named->second.begin()) return next->second;
    const auto before = std::prev(next);
    const bool is_next =
        next != named->second.end() && shared(key, next->first) > shared(key, before->first);
    return (is_next ? next : before)->second;
  }

 private:
  // The separator sorts the files of a directory before its subdirectories.
  static std::string key_of(const Place& place) {
    return '/' + std::string(directory_of(place.file)) + '\1' + std::string(name_of(place.file)) +
           '\1' + place.namespace_name + '\1';
  }

  static std::size_t shared(const std::string& a, const std::string& b) {
    const auto same = static_cast<std::size_t>(std::ranges::mismatch(a, b).in1 - a.begin());
    return a.find_last_of("/\1", same - 1);
  }

  std::map<std::string, std::map<std::string, const Item*>> items_;
};

}  // namespace tempo_admission::discovery
