// Decides whether a rule of the policy applies to an admission request. A TextRule selects
// ConfigMaps or Secrets, for example by their labels, and checks the files under data keys such as
// "tempo.yaml".
#pragma once

#include <optional>

#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/files_of_write.hpp"
#include "policy/judge/review.hpp"
#include "policy/model/text_rule.hpp"

namespace tempo_admission::policy {

// Returns whether the rule is turned on, and covers the request's operation (such as UPDATE) and
// kind of object.
[[nodiscard]] bool is_for_request(const TextRule& rule, const Review& review);

// Prepares the rule's check of the reviewed ConfigMap. The result says whether the rule selects the
// stored object, the new object or both, and will later collect the rule's findings. Returns
// nullopt if the rule selects neither object.
//
// The result borrows all arguments.
//
// A rule can be limited to some versions of a Helm chart. An upgrade of the chart can therefore
// move a ConfigMap from rule A to rule B:
// - For rule B, both objects count as selected, so that they are compared as in any update.
// - For rule A, the result is nullopt, unless rule A restricts who may change tenants, or how.
[[nodiscard]] std::optional<ConfigMapUnderRule> under_rule(const Review& review,
                                                           const TextRule& rule,
                                                           FilesOfWrite& files);

}  // namespace tempo_admission::policy
