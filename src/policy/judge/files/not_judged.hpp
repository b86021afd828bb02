// Why a rule, or every rule, leaves a key of an object alone, in words for people.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "policy/judge/review.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/kube/admission_review.hpp"

namespace tempo_admission::policy {

// The rest of a sentence about a rule, such as "is for other names"; empty if the filter selects
// the request's object.
[[nodiscard]] std::string missed_condition(const ObjectFilter& filter,
                                           const kube::AdmissionRequest& request);

// A sentence about what keeps the rule from the object; nullopt if nothing does.
[[nodiscard]] std::optional<std::string> why_not_selected(const Review& review,
                                                          const TextRule& rule);

// The reason of the first rule for this key, or that there is no such rule; nullopt if one judges
// it.
[[nodiscard]] std::optional<std::string> why_not_judged(const Review& review, std::string_view key);

}  // namespace tempo_admission::policy
