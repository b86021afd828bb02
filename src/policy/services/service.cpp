// Reports the findings for the creation or update of a Service: annotations that do not match the
// policy's rules, and mistakes in well-known annotations such as Prometheus's.
//
// An enforced rule patches in its desired annotations, while a rule that warns or audits only
// reports them. Each write is checked twice: in the mutating phase before the patch, and in the
// validating phase after it.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "policy/judge/review.hpp"
#include "policy/lint/annotation_lint.hpp"
#include "policy/model/service_rule.hpp"
#include "policy/services/annotation_plan.hpp"
#include "policy/services/desired_annotations.hpp"
#include "policy/services/service_findings.hpp"
#include "policy/services/service_write.hpp"
#include "policy/services/unscraped_port.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/annotations.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::policy {
namespace {

constexpr std::string_view memberlist_port = "7946";
constexpr std::int64_t memberlist_port_number = 7946;

Finding as_error(Finding finding) {
  finding.what.severity = Severity::error;
  return finding;
}

// Reports a Service whose labels or annotations cannot be read, so that no rule can check it. Only
// a client that sends untyped JSON can cause this.
void report_malformed_metadata(const Review& review, const ServiceRule& rule, std::string message,
                               ReviewResult& result) {
  Finding finding = make_annotation_finding(rule, code::service_malformed_metadata, /*key=*/{},
                                            std::move(message), "nothing was changed");
  finding.what.path = "metadata";
  review.collector().add(std::move(finding), result);
}

// Reports a Service whose labels cannot be read, and returns true in that case. Without labels it
// is unknown which rules select the Service, so the finding is attributed to the strictest rule.
bool report_unreadable_labels(const Review& review, ReviewResult& result) {
  const kube::Object& service = review.request.object;
  const bool has_bad_labels = service.labels().state() == kube::StringMap::State::malformed;
  if (service.has_metadata() && !has_bad_labels) return false;
  const auto rule = std::ranges::max_element(review.model.services, {}, &ServiceRule::mode);
  if (rule != review.model.services.end() && rule->mode != Mode::off)
    report_malformed_metadata(
        review, *rule,
        has_bad_labels ? "metadata.labels is not a map of strings" : "the Service has no metadata",
        result);
  return true;
}

// Returns whether Prometheus would scrape Tempo's gossip port. `scrape` and `port` are the values
// of prometheus.io/scrape and prometheus.io/port, or empty. Without a `port`, Prometheus scrapes
// every port of the Service.
bool scrapes_memberlist(std::string_view scrape, std::string_view port,
                        const kube::Object& service) {
  if (!port.empty()) return port == memberlist_port && scrape != "false";
  return scrape == "true" &&
         std::ranges::any_of(service.service_ports(), [](const kube::ServicePort& service_port) {
           return service_port.target_port.value_or(service_port.port) == memberlist_port_number;
         });
}

// Reports the findings about one creation or update of a Service, taking the planned patch into
// account. The constructor's arguments must outlive the object.
class ServiceAnnotationChecker {
 public:
  ServiceAnnotationChecker(ServiceWrite& write, const AnnotationPlan& plan, ReviewResult& result)
      : write_(write),
        plan_(plan),
        result_(result),
        lint_problems_(lint_annotations(
            write.service(),
            write.is_read_only_check_of_existing_service() ? write.service() : write.stored())) {}

  void judge() {
    // A wrong or missing annotation gets a warning by default. Two options make a rule stricter:
    // `exact` forbids another value, and `required` forbids a missing key. Their checks come first,
    // because their findings replace the default warning.
    for (const DesiredAnnotation& desired : write_.desired_annotations().effective())
      if (desired.is_exact) refuse_newly_wrong_value(desired);
    for (const DesiredAnnotation& desired : write_.desired_annotations().mandatory())
      check_mandatory_annotation_is_present(desired);
    // A deviation is an annotation that will still differ from its desired value after the patch.
    for (const AnnotationDeviation& deviation : plan_.deviations())
      if (needs_generic_annotation_warning(deviation.desired))
        report_value_differing_from_rule(deviation);
    if (const auto& overflow = plan_.overflow()) report_annotations_too_large(*overflow);
    check_memberlist_scraping();
    report_lint_problems();
    // An addition is a value that the patch writes, or would write if its rule were enforced.
    for (const AnnotationAddition& addition : plan_.additions())
      if (needs_generic_annotation_warning(addition.desired))
        report_if_annotation_not_patched(addition);
  }

 private:
  void suppress_generic_annotation_warning(const DesiredAnnotation& desired) {
    without_default_warning_.push_back(desired.annotation);
  }

  [[nodiscard]] bool needs_generic_annotation_warning(const DesiredAnnotation& desired) const {
    return std::ranges::count(without_default_warning_, desired.annotation) == 0;
  }

  [[nodiscard]] bool is_validating() const {
    return write_.review().phase == kube::Phase::validate;
  }

  // Returns the flag for a problem that the stored Service already had. A finding with this flag
  // only warns, even if the policy has raised its severity, so that the Service stays writable.
  static EvidenceSet flag_as_preexisting_if(bool is_old) {
    return evidence_if(is_old, Evidence::old_annotation);
  }

  void add_finding(Finding finding, EvidenceSet evidence = {}) {
    finding.evidence.add(evidence);
    write_.review().collector().add(std::move(finding), result_);
  }

  // Reports a wrong or missing annotation, flagged as pre-existing if the stored Service had the
  // same problem. `value` is the wrong value, or nullopt if the annotation is missing.
  void report_wrong_or_missing_annotation(Finding finding, const DesiredAnnotation& desired,
                                          std::optional<std::string_view> value) {
    const bool is_old = value ? write_.had_same_wrong_value_before_update(desired, *value)
                              : write_.was_missing_before_update(desired);
    add_finding(std::move(finding), flag_as_preexisting_if(is_old));
  }

  // Returns the annotation's value, assuming that the planned patch is applied. In the validating
  // phase, an enforced rule's patch has already run, so the Service's actual value is returned.
  [[nodiscard]] std::optional<std::string_view> annotation_value_after_planned_patch(
      const DesiredAnnotation& desired) const {
    const AnnotationAddition* addition = plan_.find_addition(desired);
    if (addition != nullptr && !(is_validating() && desired.is_enforced())) return addition->value;
    return write_.service().annotations().find(desired.annotation->key);
  }

  // Reports an error if the Service's value differs from the value of a rule with `exact`. If the
  // stored Service already had that wrong value, report_value_differing_from_rule() only warns
  // about it instead.
  void refuse_newly_wrong_value(const DesiredAnnotation& desired) {
    const auto value = annotation_value_after_planned_patch(desired);
    const auto desired_value = write_.desired_annotations().value_of(desired);
    if (!value || desired_value == *value ||
        write_.had_same_wrong_value_before_update(desired, *value))
      return;
    add_finding(as_error(make_refused_value_finding(
        write_, {.desired = desired, .value = value, .desired_value = desired_value})));
    suppress_generic_annotation_warning(desired);
  }

  // Returns whether any rule plans to add this annotation's key. If `desired` is enforced, only
  // enforced rules count, because the patches of rules in `warn` or `audit` are never sent.
  [[nodiscard]] bool will_any_rule_add_annotation(const DesiredAnnotation& desired) const {
    return std::ranges::any_of(plan_.additions(), [&](const AnnotationAddition& addition) {
      if (desired.is_enforced() && !addition.desired.is_enforced()) return false;
      return addition.desired.annotation->key == desired.annotation->key;
    });
  }

  // Checks that the Service has a mandatory annotation.
  void check_mandatory_annotation_is_present(const DesiredAnnotation& desired) {
    const bool is_newly_missing =
        !write_.service().annotations().contains(desired.annotation->key) &&
        !write_.was_missing_before_update(desired);
    if (!is_newly_missing) return;
    if (!will_any_rule_add_annotation(desired))
      return report_annotation_webhook_cannot_add(desired);
    // By the validating phase, the patch should have added the planned key.
    if (is_validating() && desired.rule->required)
      refuse_required_annotation_not_patched_in(desired);
  }

  void report_annotation_webhook_cannot_add(const DesiredAnnotation& desired) {
    // This finding replaces the usual warning that the rule's template cannot be filled in.
    suppress_generic_annotation_warning(desired);
    // Another mutating webhook may still add the key, so the finding waits for validation.
    if (!is_validating()) return;
    Finding finding = make_cannot_add_annotation_finding(write_, desired);
    // No update will repair a stored load balancer, so a scan reports it for `exact` rules too.
    const bool is_error =
        desired.rule->required || (write_.is_read_only_check_of_existing_service() &&
                                   write_.configures_existing_load_balancer(desired));
    add_finding(is_error ? as_error(std::move(finding)) : std::move(finding));
  }

  void refuse_required_annotation_not_patched_in(const DesiredAnnotation& desired) {
    suppress_generic_annotation_warning(desired);
    const auto desired_value = write_.desired_annotations().value_of(desired);
    // The planned value may come from another rule, so this rule's own template may have failed.
    if (!desired_value.has_value())
      return add_finding(as_error(make_cannot_add_annotation_finding(write_, desired)));
    add_finding(as_error(make_unpatched_annotation_finding(
        write_, {.desired = desired, .value = *desired_value}, code::service_missing_annotation)));
  }

  // Returns whether a user has corrected the webhook's wrong guess for prometheus.io/port. A
  // Service with `port: 3100` and `targetPort: http-metrics` does not show its pods' port number.
  // The rule then guesses 3100, but the pods of recent Tempo charts listen on 3200.
  [[nodiscard]] bool is_user_correction_of_guessed_port(const AnnotationDeviation& deviation) {
    const bool has_3200_for_3100 = deviation.desired.annotation->key == scraped_port_key &&
                                   deviation.desired_value == "3100" && deviation.value == "3200";
    if (!has_3200_for_3100) return false;
    const bool is_from_earlier_patch =
        write_.author_of(scraped_port_key) == kube::Author::webhook ||
        write_.is_template_result_for_stored_service(deviation.desired, "3200");
    if (is_from_earlier_patch) return false;
    return std::ranges::any_of(write_.desired_annotations().ports(),
                               [](const kube::ServicePort& port) {
                                 return port.port == 3100 && !port.target_name.empty();
                               });
  }

  // Returns whether to warn of a value that differs from the rule's.
  [[nodiscard]] bool should_warn_of_different_value(const AnnotationDeviation& deviation) {
    // A rule with `operations: [CREATE]` neither adds nor warns in an update. An existing load
    // balancer still gets the warning, because the user has to change its value manually.
    if (!deviation.desired.may_add && !write_.is_existing_load_balancer()) return false;
    const std::string& key = deviation.desired.annotation->key;
    // report_lint_problems() reports a malformed value, so a second warning is not needed.
    const bool is_unreadable =
        std::ranges::any_of(lint_problems_, [&](const AnnotationFault& problem) {
          return problem.key == key && problem.info == &code::annotation_bad_value;
        });
    return !is_unreadable && !is_user_correction_of_guessed_port(deviation);
  }

  void report_absent_annotation(const AnnotationDeviation& deviation) {
    Finding finding = deviation.template_failed()
                          ? make_unresolved_template_finding(write_, deviation)
                          : make_cannot_add_annotation_finding(write_, deviation.desired);
    report_wrong_or_missing_annotation(std::move(finding), deviation.desired, std::nullopt);
  }

  // Warns that an annotation will still differ from the rule's value after the patch. One cause is
  // that the rule's template cannot be filled in, for example because the Service lacks a label.
  void report_value_differing_from_rule(const AnnotationDeviation& deviation) {
    const DesiredAnnotation& desired = deviation.desired;
    const std::optional<std::string_view>& value = deviation.value;
    if (!value) {
      // The annotation is absent because its template has failed, or because it would reconfigure a
      // load balancer. That matters only if the rule may add annotations in this operation.
      if (desired.may_add) report_absent_annotation(deviation);
      return;
    }
    // For a rule with `exact`, this wrong value was already in the stored Service. The write is not
    // refused, but always gets a warning.
    if (desired.is_exact)
      return report_wrong_or_missing_annotation(make_different_value_finding(write_, deviation),
                                                desired, value);
    if (deviation.template_failed()) {
      // The template cannot be filled in. Warn only if the webhook wrote the present value and
      // should keep it up to date.
      if (write_.may_replace_after_service_change(desired, *value))
        add_finding(make_unresolved_template_finding(write_, deviation));
      return;
    }
    if (should_warn_of_different_value(deviation))
      report_wrong_or_missing_annotation(make_different_value_finding(write_, deviation), desired,
                                         value);
  }

  // Reports the default warning for an addition that is not applied, because its rule only warns or
  // audits, or because the mutating webhook did not run.
  void report_if_annotation_not_patched(const AnnotationAddition& addition) {
    // The patch is about to make this addition, so there is nothing to report.
    if (!is_validating() && addition.desired.is_enforced()) return;
    const FindingInfo& info = !is_validating()    ? code::service_would_patch
                              : addition.replaced ? code::service_different_value
                                                  : code::service_missing_annotation;
    report_wrong_or_missing_annotation(make_unpatched_annotation_finding(write_, addition, info),
                                       addition.desired, addition.replaced);
  }

  void report_annotations_too_large(const AnnotationSizeOverflow& overflow) {
    const bool is_no_larger =
        write_.service().annotations().total_bytes() <= write_.stored().annotations().total_bytes();
    add_finding(
        make_annotation_finding(*overflow.rule, code::service_annotations_too_large, /*key=*/{},
                                "the annotations would take " + std::to_string(overflow.bytes) +
                                    " bytes; Kubernetes allows 262144",
                                "nothing was added"),
        flag_as_preexisting_if(is_no_larger && write_.was_already_selected_by(*overflow.rule)));
  }

  // Every finding must be attributed to a rule. Returns the rule that sets the key, or else the
  // first rule that selects the Service.
  [[nodiscard]] const ServiceRule& find_responsible_rule(std::string_view key) const {
    for (const DesiredAnnotation& desired : write_.desired_annotations().effective())
      if (desired.annotation->key == key) return *desired.rule;
    return *write_.desired_annotations().selecting_rules().front();
  }

  // Returns whether the problem is a deprecated annotation that one of the policy's own rules
  // writes. Only the policy's author can fix that, and the author is warned when the policy loads.
  [[nodiscard]] bool is_reported_at_policy_load(const AnnotationFault& problem) const {
    if (problem.info != &code::annotation_deprecated) return false;
    const std::string_view value = write_.service().annotations().find(problem.key).value_or("");
    return std::ranges::any_of(write_.desired_annotations().effective(),
                               [&](const DesiredAnnotation& desired) {
                                 if (desired.annotation->key != problem.key) return false;
                                 if (write_.desired_annotations().value_of(desired) == value)
                                   return true;
                                 // Also true if the webhook added this value before the rule was
                                 // edited.
                                 return !write_.record().rule_of(problem.key, value).empty();
                               });
  }

  // Reports the mistakes in well-known annotations, whether or not a rule sets them.
  void report_lint_problems() {
    if (lint_problems_.empty()) return;
    const kube::Object& stored = write_.stored();
    const std::vector<AnnotationFault> stored_problems = lint_annotations(stored, stored);
    for (AnnotationFault& problem : lint_problems_) {
      if (is_reported_at_policy_load(problem)) continue;
      const auto is_same = [&](const AnnotationFault& stored_problem) {
        return stored_problem.info == problem.info && stored_problem.key == problem.key;
      };
      const ServiceRule& rule = find_responsible_rule(problem.key);
      const bool is_old = std::ranges::any_of(stored_problems, is_same) &&
                          write_.was_already_selected_by(rule) &&
                          stored.annotations().find(problem.key) ==
                              write_.service().annotations().find(problem.key);
      add_finding(make_annotation_finding(rule, *problem.info, problem.key,
                                          std::move(problem.message), std::move(problem.hint)),
                  flag_as_preexisting_if(is_old));
    }
  }

  // Reports annotations that make Prometheus scrape Tempo's gossip port.
  void check_memberlist_scraping() {
    const auto port = plan_.value_after_patch(scraped_port_key);
    const auto scrape = plan_.value_after_patch(kube::scrape_annotation);
    if (!scrapes_memberlist(scrape, port, write_.service())) return;
    const ServiceRule& rule = find_responsible_rule(scraped_port_key);
    const auto stored = [&](std::string_view key) {
      return write_.stored().annotations().find(key).value_or("");
    };
    const bool is_old = write_.was_already_selected_by(rule) &&
                        scrapes_memberlist(stored(kube::scrape_annotation),
                                           stored(scraped_port_key), write_.stored());
    add_finding(
        make_annotation_finding(
            rule, code::service_scrapes_memberlist,
            port.empty() ? kube::scrape_annotation : scraped_port_key,
            "port 7946 speaks memberlist, not HTTP: each scrape logs an error in Tempo and the "
            "target is down",
            "set prometheus.io/scrape: \"false\"; the pods serve their metrics on the HTTP port"),
        flag_as_preexisting_if(is_old));
  }

  ServiceWrite& write_;
  const AnnotationPlan& plan_;
  ReviewResult& result_;
  std::vector<AnnotationFault> lint_problems_;
  std::vector<const AnnotationRule*> without_default_warning_;
};

}  // namespace

ReviewResult judge_service(const Review& review) {
  ReviewResult result;
  const kube::AdmissionRequest& request = review.request;
  const bool is_write =
      request.operation == kube::Operation::create || request.operation == kube::Operation::update;
  if (!is_write || !request.object.present() || report_unreadable_labels(review, result))
    return result;
  ServiceWrite write(review);
  const std::vector<const ServiceRule*>& rules = write.desired_annotations().selecting_rules();
  warn_of_unscraped_port(review, write.desired_annotations(), result);
  if (rules.empty()) return result;
  for (const ServiceRule* rule : rules)
    result.rules.push_back({.rule = static_cast<std::size_t>(rule - review.model.services.data()),
                            .mode = rule->mode});
  if (request.object.annotations().state() == kube::StringMap::State::malformed) {
    report_malformed_metadata(review, *rules.front(),
                              "metadata.annotations is not a map of strings", result);
    return result;
  }
  AnnotationPlan plan(write);
  ServiceAnnotationChecker(write, plan, result).judge();
  if (review.phase == kube::Phase::mutate) std::move(plan).move_patches_into(result);
  return result;
}

}  // namespace tempo_admission::policy
