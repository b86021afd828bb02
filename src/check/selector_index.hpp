// Finds the Services or monitors that may select an object, without asking each of them.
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
  // A Service or a monitor, whose JSON must outlive this. They are numbered from 0.
  void add(const kube::Object& selecting);

  // The numbers of all that select an object with these labels, and perhaps of others.
  [[nodiscard]] std::set<std::size_t> candidates(std::string_view namespace_name,
                                                 const kube::StringMap& labels) const;

 private:
  // A namespace, or nullopt for all; then the key and the value of a label, or two empty texts.
  using Key = std::tuple<std::optional<std::string_view>, std::string, std::string>;

  std::size_t count_ = 0;
  std::map<Key, std::vector<std::size_t>> numbers_;
};

}  // namespace tempo_admission::check
