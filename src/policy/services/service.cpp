// Decides which findings the creation or update of a Service gets: for annotations that are not as
// the policy's rules want them, and for mistakes in well-known annotations such as Prometheus's.
//
// An enforced rule patches its claims in, while a rule that warns or audits only reports them. Each
// write is judged twice: in the mutating phase before the patch, and in the validating phase after
// it.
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
#include "policy/services/service_findings.hpp"
#include "policy/services/service_write.hpp"
#include "policy/services/unscraped_port.hpp"
#include "policy/services/wanted_annotations.hpp"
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

// Only untyped clients can send malformed metadata, and no rule can judge it.
void report_malformed_metadata(const Review& review, const ServiceRule& rule, std::string message,
                               Decision& decision) {
  Finding finding = annotation_finding(rule, code::service_malformed_metadata, /*key=*/{},
                                       std::move(message), "nothing was changed");
  finding.what.path = "metadata";
  review.collector().add(std::move(finding), decision);
}

// Returns true if the labels cannot be read. It is then unknown which rules select the Service, so
// the strictest rule reports the fault.
bool report_unreadable_labels(const Review& review, Decision& decision) {
  const kube::Object& service = review.request.object;
  const bool has_bad_labels = service.labels().state() == kube::StringMap::State::malformed;
  if (service.has_metadata() && !has_bad_labels) return false;
  const auto rule = std::ranges::max_element(review.model.services, {}, &ServiceRule::mode);
  if (rule != review.model.services.end() && rule->mode != Mode::off)
    report_malformed_metadata(
        review, *rule,
        has_bad_labels ? "metadata.labels is not a map of strings" : "the Service has no metadata",
        decision);
  return true;
}

// Returns whether Prometheus would scrape Tempo's gossip port. `scrape` and `port` are the values
// of its annotations, or empty. Without a `port`, it scrapes every port of the Service.
bool scrapes_memberlist(std::string_view scrape, std::string_view port,
                        const kube::Object& service) {
  if (!port.empty()) return port == memberlist_port && scrape != "false";
  return scrape == "true" &&
         std::ranges::any_of(service.service_ports(), [](const kube::ServicePort& service_port) {
           return service_port.target_port.value_or(service_port.port) == memberlist_port_number;
         });
}

// Adds the findings about one write to the decision, given the plan of its patch. The class borrows
// its arguments.
class ServiceJudge {
 public:
  ServiceJudge(ServiceWrite& write, const AnnotationPlan& plan, Decision& decision)
      : write_(write),
        plan_(plan),
        decision_(decision),
        lint_faults_(lint_annotations(
            write.service(), write.is_only_inspected() ? write.service() : write.stored())) {}

  void judge() {
    // An unmet claim usually gets a warning. Two options of a rule make its claims mandatory:
    // `exact` forbids another value, and `required` forbids a missing key. Their checks come first,
    // because their findings take the place of the usual warning.
    for (const DesiredAnnotation& claim : write_.wanted().claims())
      if (claim.is_exact) refuse_newly_wrong_value(claim);
    for (const DesiredAnnotation& claim : write_.wanted().mandatory_claims()) check_presence(claim);
    // A deviation is an annotation that will still differ from its claim after the patch.
    for (const Deviation& deviation : plan_.deviations())
      if (gets_usual_warning(deviation.claim)) report_deviation(deviation);
    if (const auto& overflow = plan_.overflow()) report_too_large(*overflow);
    check_memberlist();
    report_lint_faults();
    // An addition is a value that the patch writes, or would write if its rule were enforced.
    for (const Addition& addition : plan_.additions())
      if (gets_usual_warning(addition.claim)) report_if_unapplied(addition);
  }

 private:
  void skip_usual_warning(const DesiredAnnotation& claim) {
    without_usual_warning_.push_back(claim.annotation);
  }

  [[nodiscard]] bool gets_usual_warning(const DesiredAnnotation& claim) const {
    return std::ranges::count(without_usual_warning_, claim.annotation) == 0;
  }

  [[nodiscard]] bool is_validating() const {
    return write_.review().phase == kube::Phase::validate;
  }

  // A finding is old if the stored Service had it too. An old finding only warns, even if the
  // policy has raised its severity, so that the Service stays writable.
  static EvidenceSet old_if(bool is_old) { return evidence_if(is_old, Evidence::old_annotation); }

  void add_finding(Finding finding, EvidenceSet evidence = {}) {
    finding.evidence.add(evidence);
    write_.review().collector().add(std::move(finding), decision_);
  }

  // Adds the finding, as old if the stored Service broke the claim in the same way. `value` is the
  // wrong value, or nullopt if the annotation is missing.
  void add_unmet_claim(Finding finding, const DesiredAnnotation& claim,
                       std::optional<std::string_view> value) {
    const bool is_old =
        value ? write_.already_differed(claim, *value) : write_.already_lacked(claim);
    add_finding(std::move(finding), old_if(is_old));
  }

  // Returns the value to judge, counting a planned addition as made. The exception is an enforced
  // rule in the validating phase: its patch has had its turn, so the actual value counts.
  [[nodiscard]] std::optional<std::string_view> final_value(const DesiredAnnotation& claim) const {
    const Addition* addition = plan_.addition_of(claim);
    if (addition != nullptr && !(is_validating() && claim.is_enforced())) return addition->value;
    return write_.service().annotations().find(claim.annotation->key);
  }

  // Reports an error if the Service has another value than an `exact` rule wants. An old difference
  // gets only the usual warning.
  void refuse_newly_wrong_value(const DesiredAnnotation& claim) {
    const auto value = final_value(claim);
    const auto wanted = write_.wanted().value_of(claim);
    if (!value || wanted == *value || write_.already_differed(claim, *value)) return;
    add_finding(
        as_error(refused_value(write_, {.claim = claim, .value = value, .wanted = wanted})));
    skip_usual_warning(claim);
  }

  // Returns whether any rule plans to add the claim's key. An enforced claim can rely only on
  // enforced rules, because the additions of other rules are never sent.
  [[nodiscard]] bool is_key_planned(const DesiredAnnotation& claim) const {
    return std::ranges::any_of(plan_.additions(), [&](const Addition& addition) {
      if (claim.is_enforced() && !addition.claim.is_enforced()) return false;
      return addition.claim.annotation->key == claim.annotation->key;
    });
  }

  // Checks that the Service has a mandatory annotation.
  void check_presence(const DesiredAnnotation& claim) {
    const bool is_newly_missing = !write_.service().annotations().contains(claim.annotation->key) &&
                                  !write_.already_lacked(claim);
    if (!is_newly_missing) return;
    if (!is_key_planned(claim)) return report_key_that_cannot_be_added(claim);
    // By the validating phase, the patch should have added the planned key.
    if (is_validating() && claim.rule->required) refuse_key_that_was_not_added(claim);
  }

  void report_key_that_cannot_be_added(const DesiredAnnotation& claim) {
    // The usual warning would say that the rule's value cannot be filled in.
    skip_usual_warning(claim);
    // Another mutating webhook may still add the key, so the finding waits for validation.
    if (!is_validating()) return;
    Finding finding = missing_without_addition(write_, claim);
    add_finding(claim.rule->required ? as_error(std::move(finding)) : std::move(finding));
  }

  void refuse_key_that_was_not_added(const DesiredAnnotation& claim) {
    skip_usual_warning(claim);
    const auto wanted = write_.wanted().value_of(claim);
    // This claim can lack a value, because another rule may have planned the key.
    if (!wanted.has_value()) return add_finding(as_error(missing_without_addition(write_, claim)));
    add_finding(as_error(unapplied_addition(write_, {.claim = claim, .value = *wanted},
                                            code::service_missing_annotation)));
  }

  // A Service with `port: 3100` and `targetPort: http-metrics` does not show where its pods listen.
  // The rule guesses 3100 for prometheus.io/port, but the pods of newer charts listen on 3200.
  // Returns whether a user has corrected that guess.
  [[nodiscard]] bool corrects_guessed_port(const Deviation& deviation) {
    const bool has_3200_for_3100 = deviation.claim.annotation->key == scraped_port_key &&
                                   deviation.wanted == "3100" && deviation.value == "3200";
    if (!has_3200_for_3100) return false;
    const bool is_from_earlier_patch =
        write_.author_of(scraped_port_key) == kube::Author::webhook ||
        write_.was_filled_in_as(deviation.claim, "3200");
    if (is_from_earlier_patch) return false;
    return std::ranges::any_of(write_.wanted().ports(), [](const kube::ServicePort& port) {
      return port.port == 3100 && !port.target_name.empty();
    });
  }

  // Returns whether to warn of a value that differs from the rule's.
  [[nodiscard]] bool is_worth_a_warning(const Deviation& deviation) {
    // A rule with `operations: [CREATE]` may add nothing in an update, and then stays silent too.
    // An existing load balancer still gets the warning, because its writer has to change the value.
    if (!deviation.claim.may_add && !write_.is_live_load_balancer()) return false;
    const std::string& key = deviation.claim.annotation->key;
    // report_lint_faults() reports a malformed value, so a second warning is not needed.
    const bool is_unreadable = std::ranges::any_of(lint_faults_, [&](const AnnotationFault& fault) {
      return fault.key == key && fault.info == &code::annotation_bad_value;
    });
    return !is_unreadable && !corrects_guessed_port(deviation);
  }

  // Gives the usual warning for a deviation. A rule's value can be a template, such as
  // {{ label "team" }}, which fails if the Service lacks that label.
  void report_deviation(const Deviation& deviation) {
    const DesiredAnnotation& claim = deviation.claim;
    const std::optional<std::string_view>& value = deviation.value;
    if (!value) {
      // The annotation is absent because its template has failed. That matters only if the rule may
      // add annotations in this operation.
      if (claim.may_add) add_unmet_claim(unresolved_template(write_, deviation), claim, value);
      return;
    }
    // An `exact` rule does not refuse an old difference, but always reports it.
    if (claim.is_exact) return add_unmet_claim(different_value(write_, deviation), claim, value);
    if (deviation.template_failed()) {
      // The failure matters only if the webhook is meant to keep this value up to date.
      if (write_.may_replace_after_service_change(claim, *value))
        add_finding(unresolved_template(write_, deviation));
      return;
    }
    if (is_worth_a_warning(deviation))
      add_unmet_claim(different_value(write_, deviation), claim, value);
  }

  // Gives the usual warning for an addition. An addition is not applied if its rule only warns or
  // audits, or if the mutating webhook did not run.
  void report_if_unapplied(const Addition& addition) {
    // The patch is about to make this addition, so there is nothing to report.
    if (!is_validating() && addition.claim.is_enforced()) return;
    const FindingInfo& info = !is_validating()    ? code::service_would_patch
                              : addition.replaced ? code::service_different_value
                                                  : code::service_missing_annotation;
    add_unmet_claim(unapplied_addition(write_, addition, info), addition.claim, addition.replaced);
  }

  void report_too_large(const Overflow& overflow) {
    const bool is_no_larger =
        write_.service().annotations().total_bytes() <= write_.stored().annotations().total_bytes();
    add_finding(annotation_finding(*overflow.rule, code::service_annotations_too_large, /*key=*/{},
                                   "the annotations would take " + std::to_string(overflow.bytes) +
                                       " bytes; Kubernetes allows 262144",
                                   "nothing was added"),
                old_if(is_no_larger && write_.already_selected_by(*overflow.rule)));
  }

  // Every finding names a rule. Returns the rule that claims the key, or else the first rule that
  // selects the Service.
  [[nodiscard]] const ServiceRule& rule_to_report_for(std::string_view key) const {
    for (const DesiredAnnotation& claim : write_.wanted().claims())
      if (claim.annotation->key == key) return *claim.rule;
    return *write_.wanted().selecting_rules().front();
  }

  // Returns true for a deprecated annotation that a rule itself writes. Only the policy's author
  // can fix that, and is warned when the policy loads.
  [[nodiscard]] bool is_reported_with_policy(const AnnotationFault& fault) const {
    if (fault.info != &code::annotation_deprecated) return false;
    const std::string_view value = write_.service().annotations().find(fault.key).value_or("");
    return std::ranges::any_of(write_.wanted().claims(), [&](const DesiredAnnotation& claim) {
      if (claim.annotation->key != fault.key) return false;
      if (write_.wanted().value_of(claim) == value) return true;
      // The webhook records on the Service what it adds, so an earlier value of a rule counts too.
      return !write_.record().rule_of(fault.key, value).empty();
    });
  }

  // Reports the mistakes in well-known annotations, whether or not a rule claims them.
  void report_lint_faults() {
    if (lint_faults_.empty()) return;
    const kube::Object& stored = write_.stored();
    const std::vector<AnnotationFault> stored_faults = lint_annotations(stored, stored);
    for (AnnotationFault& fault : lint_faults_) {
      if (is_reported_with_policy(fault)) continue;
      const auto is_same = [&](const AnnotationFault& stored_fault) {
        return stored_fault.info == fault.info && stored_fault.key == fault.key;
      };
      const ServiceRule& rule = rule_to_report_for(fault.key);
      const bool is_old =
          std::ranges::any_of(stored_faults, is_same) && write_.already_selected_by(rule) &&
          stored.annotations().find(fault.key) == write_.service().annotations().find(fault.key);
      add_finding(annotation_finding(rule, *fault.info, fault.key, std::move(fault.message),
                                     std::move(fault.hint)),
                  old_if(is_old));
    }
  }

  // Reports annotations that make Prometheus scrape Tempo's gossip port.
  void check_memberlist() {
    const auto port = plan_.value_after_patch(scraped_port_key);
    const auto scrape = plan_.value_after_patch(kube::scrape_annotation);
    if (!scrapes_memberlist(scrape, port, write_.service())) return;
    const ServiceRule& rule = rule_to_report_for(scraped_port_key);
    const auto stored = [&](std::string_view key) {
      return write_.stored().annotations().find(key).value_or("");
    };
    const bool is_old = write_.already_selected_by(rule) &&
                        scrapes_memberlist(stored(kube::scrape_annotation),
                                           stored(scraped_port_key), write_.stored());
    add_finding(
        annotation_finding(
            rule, code::service_scrapes_memberlist,
            port.empty() ? kube::scrape_annotation : scraped_port_key,
            "port 7946 speaks memberlist, not HTTP: each scrape logs an error in Tempo and the "
            "target is down",
            "set prometheus.io/scrape: \"false\"; the pods serve their metrics on the HTTP port"),
        old_if(is_old));
  }

  ServiceWrite& write_;
  const AnnotationPlan& plan_;
  Decision& decision_;
  std::vector<AnnotationFault> lint_faults_;
  std::vector<const AnnotationRule*> without_usual_warning_;
};

}  // namespace

// Adds to the decision the rules that select the Service, their findings and their patch.
void judge_service(const Review& review, Decision& decision) {
  const kube::AdmissionRequest& request = review.request;
  const bool is_write =
      request.operation == kube::Operation::create || request.operation == kube::Operation::update;
  if (!is_write || !request.object.present() || report_unreadable_labels(review, decision)) return;
  ServiceWrite write(review);
  const std::vector<const ServiceRule*>& rules = write.wanted().selecting_rules();
  warn_of_unscraped_port(review, write.wanted(), decision);
  if (rules.empty()) return;
  for (const ServiceRule* rule : rules)
    decision.rules.push_back({.rule = static_cast<std::size_t>(rule - review.model.services.data()),
                              .mode = rule->mode});
  if (request.object.annotations().state() == kube::StringMap::State::malformed)
    return report_malformed_metadata(review, *rules.front(),
                                     "metadata.annotations is not a map of strings", decision);
  AnnotationPlan plan(write);
  ServiceJudge(write, plan, decision).judge();
  if (review.phase == kube::Phase::mutate) std::move(plan).move_patches_into(decision);
}

}  // namespace tempo_admission::policy
