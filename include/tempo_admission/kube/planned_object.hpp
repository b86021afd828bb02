// The metadata that a chart will give an object, as far as its values show it.
#pragma once

#include <map>
#include <set>
#include <string>

namespace tempo_admission::kube {

struct PlannedObject {
  std::string name = {};  // empty: not known
  std::string key = {};   // of the file in its data; empty: not known
  std::map<std::string, std::string> labels = {};
  std::set<std::string> unknown_labels = {};  // it has these, with values that are not known
  bool may_have_more_labels = true;           // or may have
  std::map<std::string, std::string> annotations = {};  // it may have more

  [[nodiscard]] bool is_label_known(const std::string& label) const {
    return labels.contains(label) || (!may_have_more_labels && !unknown_labels.contains(label));
  }

  friend bool operator==(const PlannedObject&, const PlannedObject&) = default;
};

}  // namespace tempo_admission::kube
