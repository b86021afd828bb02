// These functions explain the policy's rules for Services to code that sees more than one review.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"

namespace tempo_admission::policy {

// In this annotation, the webhook records the annotations that it has added to a Service.
inline constexpr std::string_view added_annotation = "tempo-admission.io/added";
// Returns whether the value of that annotation says that the webhook has added this key and value.
[[nodiscard]] bool is_recorded(std::string_view record, std::string_view key,
                               std::string_view value);

[[nodiscard]] inline bool is_load_balancer(const kube::Object& service) {
  return service.json()["spec"]["type"].string_or_empty() == "LoadBalancer";
}

// Returns the keys that the webhook has added to a stored Service, and that no rule gives it any
// more.
[[nodiscard]] std::vector<std::string> leftover_annotations(const Policy& policy,
                                                            const Question& question);

// Returns the condition that the nearest rule has missed, if no rule selects a Service of Tempo's.
// Names the rule if the Service opts out of it. Returns nullopt for any other Service, and for
// those that the built-in policies leave out on purpose.
[[nodiscard]] std::optional<std::string> why_no_rule_selects(const Policy& policy,
                                                             const Question& question);

// Returns the files from which rules with `exact` take their values.
[[nodiscard]] std::vector<std::string> files_of_exact_values(const Policy& policy);

// Returns whether the object is known as Tempo's by the name label, or by one of the charts in
// `recognize`.
[[nodiscard]] bool is_recognized(const Policy& policy, const kube::Object& object);

// Returns whether the rules are likely to have the Service of this workload scraped. Charts give
// both the same name and labels.
[[nodiscard]] bool scrapes_service_of(const Policy& policy, const kube::AdmissionRequest& workload);

}  // namespace tempo_admission::policy
