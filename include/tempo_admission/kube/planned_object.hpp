// The metadata that a Helm chart will give an object, as far as it can be derived from the values.
#pragma once

#include <map>
#include <set>
#include <string>

namespace tempo_admission::kube {

struct PlannedObject {
  std::string name = {};  // Empty if unknown.
  std::string key = {};   // The key of the file in the object's `data`. Empty if unknown.
  std::map<std::string, std::string> labels = {};
  std::set<std::string> unknown_labels = {};  // Labels that are set, but to unknown values.
  bool may_have_more_labels = true;
  std::map<std::string, std::string> annotations = {};  // This map may be incomplete.

  // Returns whether the label's value is known, or the label is known to be absent.
  [[nodiscard]] bool is_label_known(const std::string& label) const {
    return labels.contains(label) || (!may_have_more_labels && !unknown_labels.contains(label));
  }

  friend bool operator==(const PlannedObject&, const PlannedObject&) = default;
};

}  // namespace tempo_admission::kube
