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
// Returns whether `record`, the value of that annotation, lists this key with this value.
[[nodiscard]] bool is_annotation_recorded(std::string_view record, std::string_view key,
                                          std::string_view value);

[[nodiscard]] inline bool is_load_balancer(const kube::Object& service) {
  return service.json()["spec"]["type"].string_or_empty() == "LoadBalancer";
}

[[nodiscard]] inline bool is_headless(const kube::Object& service) {
  return service.json()["spec"]["clusterIP"].string_or_empty() == "None";
}

// Since 2.4.0, the chart `tempo` writes its value service.annotations to both of its Services, so
// no value can turn off the scrape of only one. Source: its templates/service-headless.yaml.
[[nodiscard]] bool shares_annotations_with_other_service(const kube::Object& service);
inline constexpr const char* advice_for_shared_annotations =
    "once the built-in rules enforce, remove prometheus.io/scrape from the chart's value "
    "service.annotations";

// The webhook never removes an annotation. Returns the keys that it once added to the Service, and
// that no rule wants any more.
[[nodiscard]] std::vector<std::string> leftover_annotations(const Policy& policy,
                                                            const Question& question);

struct NotSelectedReason {
  std::string reason;
  std::string hint = {};  // It may be empty, or have a second line to paste.
};

// Explains why a Service of Tempo's gets no annotations, for example "rule 'component-metrics'
// needs a TCP port named http-metrics". The sentence names the rule with the fewest unmet
// conditions, or the rules of which the Service has opted out.
//
// Returns nullopt if there is nothing to explain: the rules apply, the Service is not Tempo's, or
// it is not meant to be annotated, like memcached's.
[[nodiscard]] std::optional<NotSelectedReason> explain_why_no_rule_selects(
    const Policy& policy, const Question& question);

// A rule can read an annotation's value from a file, usually of a mounted Secret. With the option
// `exact`, the rule refuses any other value, so a Service cannot be checked without that file.
// Returns the names of all such files.
[[nodiscard]] std::vector<std::string> list_exact_value_files(const Policy& policy);

// Returns whether the object belongs to Tempo: it has the label app.kubernetes.io/name: tempo, or
// comes from a chart that the policy lists under `recognize`.
[[nodiscard]] bool is_recognized(const Policy& policy, const kube::Object& object);

// Returns whether the rules are likely to tell Prometheus to scrape the Service of this workload.
// The workload stands in for its Service, because charts give both the same name and labels.
[[nodiscard]] bool is_workload_service_scraped(const Policy& policy,
                                               const kube::AdmissionRequest& workload);

}  // namespace tempo_admission::policy
