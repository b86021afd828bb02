// A rule of the policy checks a file only if the rule selects the ConfigMap and lists the file's
// data key. A user may wonder why a file such as "overrides.yaml" went unchecked. These functions
// explain the reason.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "policy/judge/review.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/kube/admission_review.hpp"

namespace tempo_admission::policy {

// Describes the condition of a rule's filter that the request's object fails, such as its labels or
// namespace. The result is a phrase to append to the rule's name, such as "is for other
// namespaces". Returns "" if the object meets all conditions.
[[nodiscard]] std::string missed_condition(const ObjectFilter& filter,
                                           const kube::AdmissionRequest& request);

// Returns a whole sentence, such as "rule 'tenants' is for other namespaces", or nullopt if the
// rule selects the reviewed object.
[[nodiscard]] std::optional<std::string> why_not_selected(const Review& review,
                                                          const TextRule& rule);

// Returns why no rule checks this data key of the reviewed object, or nullopt if some rule does. If
// several rules list the key, the reason is about the first of them.
[[nodiscard]] std::optional<std::string> why_not_judged(const Review& review, std::string_view key);

}  // namespace tempo_admission::policy
