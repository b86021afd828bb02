// The policy has rules that add annotations to Services. These functions answer questions about
// those rules for other parts of the program, such as the commands `check` and `scan`, which tell a
// user why a Service was not annotated. Where a function takes a Question, the Service is the
// object of `question.request`.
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
// Returns whether `record`, the value of `added_annotation`, lists this key with this value.
[[nodiscard]] bool is_annotation_recorded(std::string_view record, std::string_view key,
                                          std::string_view value);

[[nodiscard]] inline bool is_load_balancer(const kube::Object& service) {
  return service.json()["spec"]["type"].string_or_empty() == "LoadBalancer";
}

[[nodiscard]] inline bool is_headless(const kube::Object& service) {
  return service.json()["spec"]["clusterIP"].string_or_empty() == "None";
}

// Returns whether the Service comes from the chart `tempo` 2.4.0 or later. That chart applies its
// value service.annotations to both of its Services, so scraping cannot be turned off for only one
// of them. Source: the chart's templates/service-headless.yaml.
[[nodiscard]] bool shares_annotations_with_other_service(const kube::Object& service);
inline constexpr const char* advice_for_shared_annotations =
    "once the built-in rules enforce, remove prometheus.io/scrape from the chart's value "
    "service.annotations";

// Returns the annotation keys that the webhook once added to the Service, and that no rule adds any
// more. They remain because the webhook never removes an annotation.
[[nodiscard]] std::vector<std::string> find_obsolete_webhook_annotations(const Policy& policy,
                                                                         const Question& question);

struct NotSelectedReason {
  std::string reason;
  std::string hint = {};  // May be empty, or have a second line for the user to paste.
};

// Explains why one of Tempo's Services gets no annotations, for example "rule 'component-metrics'
// needs a TCP port named http-metrics". The sentence refers to the rule with the fewest unmet
// conditions, or to the rules that the Service has opted out of.
//
// Returns nullopt if there is nothing to explain: the rules apply, the Service is not Tempo's, or
// it is not meant to be annotated, like memcached's.
[[nodiscard]] std::optional<NotSelectedReason> explain_why_no_rule_selects(
    const Policy& policy, const Question& question);

// Returns the files from which rules with the option `exact` read annotation values. These files
// usually come from a mounted Secret. Such a rule refuses any other value, so a Service cannot be
// checked without the file.
[[nodiscard]] std::vector<std::string> list_required_annotation_value_files(const Policy& policy);

// Returns whether the object belongs to Tempo: it has the label app.kubernetes.io/name: tempo, or
// comes from a chart that the policy lists under `recognize`.
[[nodiscard]] bool is_recognized_as_tempo_object(const Policy& policy, const kube::Object& object);

// Returns whether the rules are likely to add prometheus.io/scrape to this workload's Service. The
// rules are matched against the workload, because charts give it the same name and labels.
[[nodiscard]] bool is_workload_service_scraped(const Policy& policy,
                                               const kube::AdmissionRequest& workload);

}  // namespace tempo_admission::policy
