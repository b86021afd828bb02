// An index that tells whether a selector matches any object, without testing every object.
#pragma once

#include <algorithm>
#include <map>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/label_selector.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::check {

class LabelIndex {
 public:
  // `labels_json` must be a JSON object. It replaces earlier labels of the same `object_path`.
  void add(std::string_view namespace_name, const std::string& object_path,
           std::string labels_json) {
    const std::string& json = labels_by_path_[object_path] = std::move(labels_json);
    const kube::StringMap labels(*reader_.read({json}));
    paths_by_label_[Key(namespace_name, "", "")].push_back(object_path);
    for (const auto& [key, value] : labels.entries())
      paths_by_label_[Key(namespace_name, key, value.string_or_empty())].push_back(object_path);
  }

  // Tests only the objects that have the selector's rarest label.
  [[nodiscard]] bool has_match(const kube::LabelSelector& selector,
                               std::string_view namespace_name) {
    const auto* candidates = find(Key(namespace_name, "", ""));
    for (const kube::SelectorRequirement& requirement : selector.requirements) {
      if (requirement.op != kube::SelectorOperator::in || requirement.values.size() != 1) continue;
      const auto* paths = find(Key(namespace_name, requirement.key, requirement.values.front()));
      if (paths->size() < candidates->size()) candidates = paths;
    }
    return std::ranges::any_of(*candidates, [&](const std::string& path) {
      return kube::matches(selector, kube::StringMap(*reader_.read({labels_by_path_.at(path)})));
    });
  }

 private:
  // A namespace, a label's key and its value. Every object is also listed under an empty label.
  using Key = std::tuple<std::string, std::string, std::string>;

  [[nodiscard]] const std::vector<std::string>* find(const Key& key) const {
    static const std::vector<std::string> none;
    const auto found = paths_by_label_.find(key);
    return found == paths_by_label_.end() ? &none : &found->second;
  }

  kube::JsonReader reader_;
  std::map<std::string, std::string> labels_by_path_;
  std::map<Key, std::vector<std::string>> paths_by_label_;
};

}  // namespace tempo_admission::check
