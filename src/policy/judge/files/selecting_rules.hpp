// Decides whether a rule of the policy applies to an admission request. A TextRule selects
// ConfigMaps or Secrets, for example by their labels, and checks the files under data keys such as
// "tempo.yaml".
#pragma once

#include <cstddef>
#include <map>

#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/files_of_write.hpp"
#include "policy/judge/review.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::policy {

// Returns whether the rule is turned on, and covers the request's operation (such as UPDATE) and
// kind of object.
[[nodiscard]] bool is_for_request(const TextRule& rule, const Review& review);

// The rules that select the stored or the new object. None of them has read a file yet.
struct SelectedRules {
  const Review& review;
  FilesOfWrite& files;
  std::map<std::size_t, ConfigMapUnderRule> by_index = {};  // The keys give the policy's order.
};

// Selects the rules by the object's metadata and data keys, without spending any budget. The result
// borrows both arguments.
//
// A rule can be limited to some versions of a Helm chart. An upgrade of the chart can therefore
// move a ConfigMap from rule A to rule B:
// - For rule B, both objects count as selected, so that they are compared as in any update.
// - Rule A is left out, unless it restricts who may change tenants, or how.
[[nodiscard]] SelectedRules select_rules(const Review& review, FilesOfWrite& files);

// Returns whether the object has a file for the rule to check. A Grafana data source does not
// count, although its key is often tempo.yaml too.
[[nodiscard]] bool holds_file_under_rule_keys(const TextRule& rule, const kube::Object& object);

}  // namespace tempo_admission::policy
