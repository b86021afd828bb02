#include "tempo_admission/policy/service_annotations.hpp"

#include <algorithm>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "policy/judge/review.hpp"
#include "policy/model/model.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/service_rule.hpp"
#include "policy/services/added_annotations.hpp"
#include "policy/services/desired_annotations.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/annotations.hpp"
#include "tempo_admission/kube/chart_range.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"

namespace tempo_admission::policy {
namespace {

// Returns whether some webhook has added the annotation, and no rule sets that key any more.
bool is_obsolete_webhook_annotation(const kube::Object& service, std::string_view key,
                                    const DesiredAnnotations& desired_annotations) {
  return !desired_annotations.contains_key(key) &&
         author_of_annotation(service, key) == kube::Author::webhook;
}

// Returns whether to report prometheus.io/ annotations that a webhook added and no rule sets any
// more. They are reported if they still cause scrapes, or if the user has turned every rule off in
// order to clean up.
bool should_report_obsolete_prometheus_annotations(const Policy& policy,
                                                   const kube::Object& service,
                                                   const DesiredAnnotations& desired_annotations) {
  const bool is_still_scraped =
      service.annotations().find(kube::scrape_annotation) == "true" &&
      is_obsolete_webhook_annotation(service, kube::scrape_annotation, desired_annotations);
  const bool is_every_rule_off = std::ranges::all_of(
      policy.model().services, [](const ServiceRule& rule) { return rule.mode == Mode::off; });
  return is_still_scraped || is_every_rule_off;
}

}  // namespace

// Returns whether the object is recognized as a part of Tempo, usually by its name label.
bool is_recognized_as_tempo_object(const Policy& policy, const kube::Object& object) {
  if (object.labels().find("app.kubernetes.io/name") == "tempo") return true;
  // A rule's selector may accept further names for Tempo, as in `name in (tempo, my-traces)`.
  return std::ranges::any_of(policy.model().services, [&](const ServiceRule& rule) {
    return rule.filter.asks_for_tempo && unmet_requirement(rule.filter, object.labels()) == nullptr;
  });
}

bool shares_annotations_with_other_service(const kube::Object& service) {
  static const kube::ChartRange charts = kube::parse_chart_range("tempo >=2.4.0").value();
  return matches(charts, service.labels().find(helm_chart_label).value_or(""));
}

// Returns whether the webhook has added this key with this value. `record` is the text of the
// annotation tempo-admission.io/added, in which the webhook lists its values.
bool is_annotation_recorded(std::string_view record, std::string_view key, std::string_view value) {
  return !AddedAnnotations(record).rule_of(key, value).empty();
}

std::vector<std::string> find_obsolete_webhook_annotations(const Policy& policy,
                                                           const Question& question) {
  const kube::Object& service = question.request.object;
  std::vector<std::string> keys;
  if (is_exempt(policy.model().exempt, question.request)) return keys;
  const AddedAnnotations record(service.annotations().find(added_annotation).value_or(""));
  const Review review{question, policy.model()};
  const DesiredAnnotations desired_annotations(review, service);
  const bool reports_prometheus_keys =
      should_report_obsolete_prometheus_annotations(policy, service, desired_annotations);
  // The built-in rules add prometheus.io/ keys without listing them in tempo-admission.io/added.
  const auto is_from_built_in_rule = [&](std::string_view key) {
    return key.starts_with("prometheus.io/") && is_recognized_as_tempo_object(policy, service);
  };
  for (const auto& [key, value] : service.annotations().entries()) {
    const bool is_in_record = !record.rule_of(key, value.string_or_empty()).empty();
    const bool is_candidate =
        is_in_record || (reports_prometheus_keys && is_from_built_in_rule(key));
    if (is_candidate && is_obsolete_webhook_annotation(service, key, desired_annotations))
      keys.emplace_back(key);
  }
  return keys;
}

std::vector<std::string> list_required_annotation_value_files(const Policy& policy) {
  std::vector<std::string> files;
  for (const ServiceRule& rule : policy.model().services)
    for (const AnnotationRule& annotation : rule.annotations) {
      const auto* from_file = std::get_if<InjectedValue>(&annotation.value);
      if (rule.is_exact && from_file != nullptr && !is_one_of(from_file->file, files))
        files.push_back(from_file->file);
    }
  return files;
}

bool is_workload_service_scraped(const Policy& policy, const kube::AdmissionRequest& workload) {
  bool is_scraped = false;
  for (const ServiceRule& rule : policy.model().services) {
    if (!asks_for_scrapes(rule)) continue;
    const Mismatch cause = mismatch(rule.filter, workload.object, workload);
    const bool is_selected = cause == Mismatch::none;
    // A rule that selects ports by number is only a fallback. If it is off or skips this workload,
    // the other rules still decide whether the Service is scraped.
    if (!rule.ports.numbers.empty() && (!is_selected || rule.mode == Mode::off)) continue;
    // The rule would select the workload, but the user has excluded it with `skipWhenLabel`.
    const bool is_excluded = cause == Mismatch::skipped;
    // Which rule applies depends on the Service's ports, and only the workload is known here. So if
    // the user has excluded the workload from any rule, or turned a matching rule off, assume that
    // the Service is not scraped.
    if (is_excluded || (is_selected && rule.mode == Mode::off)) return false;
    is_scraped |= is_selected;
  }
  return is_scraped;
}

}  // namespace tempo_admission::policy
