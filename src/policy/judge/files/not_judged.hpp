// Explains to people why a rule, or every rule, does not check a key of an object.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "policy/judge/review.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/kube/admission_review.hpp"

namespace tempo_admission::policy {

// Returns the rest of a sentence about a rule, such as "is for other names", or "" if the filter
// selects the request's object.
[[nodiscard]] std::string missed_condition(const ObjectFilter& filter,
                                           const kube::AdmissionRequest& request);

// Returns a sentence on why the rule does not select the object, or nullopt if it does.
[[nodiscard]] std::optional<std::string> why_not_selected(const Review& review,
                                                          const TextRule& rule);

// Returns why the first rule for this key does not check it, or that there is no such rule. Returns
// nullopt if some rule checks the key.
[[nodiscard]] std::optional<std::string> why_not_judged(const Review& review, std::string_view key);

}  // namespace tempo_admission::policy
