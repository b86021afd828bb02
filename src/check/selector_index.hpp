// An index that finds the Services or monitors that may select an object, without testing every
// selector.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::check {

class SelectorIndex {
 public:
  // Adds a Service or a monitor, whose JSON must outlive the index. Objects get consecutive IDs,
  // starting at 0.
  void add(const kube::Object& selecting_object);

  // Returns the IDs of all objects that select this namespace and these labels. The result may
  // contain false positives.
  [[nodiscard]] std::set<std::size_t> candidates(std::string_view namespace_name,
                                                 const kube::StringMap& labels) const;

 private:
  // A namespace (nullopt for all), a label key and a label value. Key and value are empty for a
  // selector that requires no particular label.
  using Key = std::tuple<std::optional<std::string_view>, std::string, std::string>;

  std::size_t count_ = 0;
  std::map<Key, std::vector<std::size_t>> ids_by_label_;
};

}  // namespace tempo_admission::check
