// Answers questions about the rules for Services, such as which annotations no rule wants any more.
// A claim is an annotation that a rule gives a Service, and the record is an annotation that lists
// what the webhook has added.
#include "tempo_admission/policy/service_annotations.hpp"

#include <algorithm>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "policy/model/model.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/service_rule.hpp"
#include "policy/model/value_template.hpp"
#include "policy/services/added_annotations.hpp"
#include "policy/services/wanted_annotations.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/annotations.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"

namespace tempo_admission::policy {
namespace {

bool asks_for_scrapes(const AnnotationRule& annotation) {
  const auto* value = std::get_if<ValueTemplate>(&annotation.value);
  return annotation.key == kube::scrape_annotation && value != nullptr &&
         value->literal() == "true";
}

}  // namespace

// Returns the keys that the webhook once added to the Service, and that no rule claims now.
std::vector<std::string> leftover_annotations(const Policy& policy, const Question& question) {
  const kube::Object& service = question.request.object;
  std::vector<std::string> keys;
  if (is_exempt(policy.model().exempt, question.request)) return keys;
  const AddedAnnotations record(service.annotations().find(added_annotation).value_or(""));
  const WantedAnnotations wanted({question, policy.model()}, service);
  const auto is_left_over = [&](std::string_view key) {
    return std::ranges::none_of(wanted.claims(),
                                [&](const Claim& claim) { return claim.annotation->key == key; }) &&
           author_of_annotation(service, key) == kube::Author::webhook;
  };
  // The built-in rules write no record, so their annotations are recognized by the prefix
  // prometheus.io/. They are listed in two cases: they still cause scrapes, or every rule is off,
  // as when the user is cleaning up.
  const bool is_still_scraped = service.annotations().find(kube::scrape_annotation) == "true" &&
                                is_left_over(kube::scrape_annotation);
  const bool annotates_nothing = std::ranges::all_of(
      policy.model().services, [](const ServiceRule& rule) { return rule.mode == Mode::off; });
  const auto is_built_in = [&](std::string_view key) {
    return (is_still_scraped || annotates_nothing) && key.starts_with("prometheus.io/") &&
           is_recognized(policy, service);
  };
  for (const auto& [key, value] : service.annotations().entries()) {
    const bool is_ours = !record.rule_of(key, value.string_or_empty()).empty() || is_built_in(key);
    if (is_ours && is_left_over(key)) keys.emplace_back(key);
  }
  return keys;
}

std::vector<std::string> files_of_exact_values(const Policy& policy) {
  std::vector<std::string> files;
  for (const ServiceRule& rule : policy.model().services)
    for (const AnnotationRule& annotation : rule.annotations) {
      const auto* injected = std::get_if<InjectedValue>(&annotation.value);
      if (rule.is_exact && injected != nullptr && !is_one_of(injected->file, files))
        files.push_back(injected->file);
    }
  return files;
}

bool is_recognized(const Policy& policy, const kube::Object& object) {
  return object.labels().find("app.kubernetes.io/name") == "tempo" ||
         std::ranges::any_of(policy.model().services, [&](const ServiceRule& rule) {
           return rule.filter.asks_for_tempo &&
                  unmet_requirement(rule.filter, object.labels()) == nullptr;
         });
}

// Returns whether the policy would have the workload's Service scraped. Which rule applies depends
// on the Service's ports, which are unknown here. So the answer is false if any rule for scrapes
// skips the workload, or selects it but is off.
bool scrapes_service_of(const Policy& policy, const kube::AdmissionRequest& workload) {
  bool is_selected = false;
  for (const ServiceRule& rule : policy.model().services) {
    if (std::ranges::none_of(rule.annotations, asks_for_scrapes)) continue;
    const Mismatch cause = mismatch(rule.filter, workload.object, workload);
    if (cause == Mismatch::skipped || (cause == Mismatch::none && rule.mode == Mode::off))
      return false;
    is_selected |= cause == Mismatch::none;
  }
  return is_selected;
}

bool is_recorded(std::string_view record, std::string_view key, std::string_view value) {
  return !AddedAnnotations(record).rule_of(key, value).empty();
}

}  // namespace tempo_admission::policy
