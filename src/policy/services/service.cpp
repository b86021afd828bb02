// Decides which findings a write of a Service gets. A claim is an annotation that a rule gives the
// Service, and a demand is the claim of a rule with `required` or `exact`. The plan lists the
// additions, which the patch makes, and the deviations, which stay different from their rule.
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

// Adds the findings about one write to the decision: unmet claims, and faults in well-known
// annotations. Each write is judged twice: in the mutating phase before the patch, and in the
// validating phase after it. The class borrows its arguments.
class ServiceJudge {
 public:
  ServiceJudge(ServiceWrite& write, const AnnotationPlan& plan, Decision& decision)
      : write_(write),
        plan_(plan),
        decision_(decision),
        faults_(lint_annotations(write.service(), write.stored())) {}

  void judge() {
    for (const Claim& claim : write_.wanted().claims())
      if (claim.is_exact) refuse_other_value(claim);
    for (const Claim& demand : write_.wanted().demands()) check_presence(demand);
    for (const Deviation& deviation : plan_.deviations())
      if (!is_settled(deviation.claim)) report(deviation);
    if (const auto& overflow = plan_.overflow()) report(*overflow);
    check_memberlist();
    report_lint_faults();
    for (const Addition& addition : plan_.additions())
      if (!is_settled(addition.claim)) report(addition);
  }

 private:
  [[nodiscard]] bool is_validating() const {
    return write_.review().phase == kube::Phase::validate;
  }

  // Returns the value to judge, counting a planned addition as made. The exception is an enforced
  // rule in the validating phase: its patch has had its turn, so the actual value counts.
  [[nodiscard]] std::optional<std::string_view> final_value(const Claim& claim) const {
    const Addition* addition = plan_.addition_of(claim);
    if (addition != nullptr && !(is_validating() && claim.is_enforced())) return addition->value;
    return write_.service().annotations().find(claim.annotation->key);
  }

  // Reports an error if the value differs from that of an `exact` rule, unless it did so before.
  void refuse_other_value(const Claim& claim) {
    const auto value = final_value(claim);
    const auto wanted = write_.wanted().value_of(claim);
    if (!value || wanted == *value || write_.already_differed(claim, *value)) return;
    add_finding(as_error(different_value(write_, {.claim = claim, .value = value, .wanted = wanted},
                                         Purpose::refusal)));
    settled_.push_back(claim.annotation);
  }

  // Reports a demanded annotation that is newly missing: as an error under `required`, and as a
  // warning under `exact` alone.
  void check_presence(const Claim& demand) {
    if (write_.service().annotations().contains(demand.annotation->key) ||
        write_.already_lacked(demand))
      return;
    const bool is_planned = std::ranges::any_of(plan_.additions(), [&](const Addition& addition) {
      return addition.claim.annotation->key == demand.annotation->key &&
             (addition.claim.is_enforced() || !demand.is_enforced());
    });
    const bool must_be_present_now = demand.rule->required && is_validating();
    if (is_planned && !must_be_present_now) return;
    settled_.push_back(demand.annotation);
    // Another webhook may still add the key, so the finding waits for the validating phase.
    if (!is_validating()) return;
    const auto wanted = write_.wanted().value_of(demand);
    Finding finding = is_planned && wanted ? not_added(write_, {.claim = demand, .value = *wanted},
                                                       code::service_missing_annotation)
                                           : lacking_annotation(write_, demand);
    add_finding(demand.rule->required ? as_error(std::move(finding)) : std::move(finding));
  }

  [[nodiscard]] bool is_settled(const Claim& claim) const {
    return std::ranges::count(settled_, claim.annotation) > 0;
  }

  void report(const Deviation& deviation) {
    const auto& [claim, value, wanted] = deviation;
    if (!value) {
      // The annotation is absent because its template failed. That matters only if the rule may add
      // annotations in this operation.
      if (!claim.only_keeps) add_with_ratchet(unresolved_template(write_, deviation), claim, value);
    } else if (claim.is_exact || (wanted && is_worth_a_warning(deviation))) {
      add_with_ratchet(different_value(write_, deviation, Purpose::advice), claim, value);
    } else if (!wanted && write_.follows_service(claim, *value)) {
      // The template once gave this value and now fails, so the value may be stale.
      add_finding(unresolved_template(write_, deviation));
    }
  }

  void report(const Addition& addition) {
    // The patch is about to make this addition, so there is nothing to report.
    if (!is_validating() && addition.claim.is_enforced()) return;
    const FindingInfo& info = !is_validating()    ? code::service_would_patch
                              : addition.replaced ? code::service_different_value
                                                  : code::service_missing_annotation;
    add_with_ratchet(not_added(write_, addition, info), addition.claim, addition.replaced);
  }

  void report(const Overflow& overflow) {
    const bool is_no_larger =
        write_.service().annotations().total_bytes() <= write_.stored().annotations().total_bytes();
    add_finding(annotation_finding(*overflow.rule, code::service_annotations_too_large, /*key=*/{},
                                   "the annotations would take " + std::to_string(overflow.bytes) +
                                       " bytes; Kubernetes allows 262144",
                                   "nothing was added"),
                old_if(is_no_larger && write_.was_under(*overflow.rule)));
  }

  // Returns true for a deprecated annotation that a rule itself writes. Only the policy's author
  // can fix that, and is warned when the policy loads.
  [[nodiscard]] bool is_reported_with_policy(const AnnotationFault& fault) const {
    if (fault.info != &code::annotation_deprecated) return false;
    const std::string_view value = write_.service().annotations().find(fault.key).value_or("");
    return std::ranges::any_of(write_.wanted().claims(), [&](const Claim& claim) {
      return claim.annotation->key == fault.key &&
             (write_.wanted().value_of(claim) == value ||
              !write_.record().rule_of(fault.key, value).empty());
    });
  }

  void report_lint_faults() {
    if (faults_.empty()) return;
    const kube::Object& stored = write_.stored();
    const std::vector<AnnotationFault> stored_faults = lint_annotations(stored, stored);
    for (AnnotationFault& fault : faults_) {
      if (is_reported_with_policy(fault)) continue;
      const auto is_same = [&](const AnnotationFault& stored_fault) {
        return stored_fault.info == fault.info && stored_fault.key == fault.key;
      };
      const ServiceRule& rule = rule_that_gives(fault.key);
      const bool is_old =
          std::ranges::any_of(stored_faults, is_same) && write_.was_under(rule) &&
          stored.annotations().find(fault.key) == write_.service().annotations().find(fault.key);
      add_finding(annotation_finding(rule, *fault.info, fault.key, std::move(fault.message),
                                     std::move(fault.hint)),
                  old_if(is_old));
    }
  }

  // Returns whether to warn of a value that differs from the rule's. A rule that may add nothing in
  // this operation warns only for a live load balancer. An unreadable value has its own finding.
  [[nodiscard]] bool is_worth_a_warning(const Deviation& deviation) {
    if (deviation.claim.only_keeps && !write_.is_live_load_balancer()) return false;
    const std::string& key = deviation.claim.annotation->key;
    const bool is_unreadable = std::ranges::any_of(faults_, [&](const AnnotationFault& fault) {
      return fault.key == key && fault.info == &code::annotation_bad_value;
    });
    return !is_unreadable && !corrects_guessed_port(deviation);
  }

  // Returns whether a user has corrected the scraped port from 3100 to 3200. A named targetPort
  // hides the pods' port, so the template guesses the Service's own, 3100. The pods may have moved
  // to 3200, so the user's value is trusted.
  [[nodiscard]] bool corrects_guessed_port(const Deviation& deviation) {
    const auto is_guess = [](const kube::ServicePort& port) {
      return port.port == 3100 && !port.target_name.empty();
    };
    return deviation.claim.annotation->key == scraped_port_key && deviation.wanted == "3100" &&
           deviation.value == "3200" &&
           write_.author_of(scraped_port_key) != kube::Author::webhook &&
           !write_.is_from_template(deviation.claim, "3200") &&
           std::ranges::any_of(write_.wanted().ports(), is_guess);
  }

  void check_memberlist() {
    const auto port = plan_.value_after(scraped_port_key);
    const auto scrape = plan_.value_after(kube::scrape_annotation);
    if (!scrapes_memberlist(scrape, port, write_.service())) return;
    const ServiceRule& rule = rule_that_gives(scraped_port_key);
    const auto stored = [&](std::string_view key) {
      return write_.stored().annotations().find(key).value_or("");
    };
    const bool is_old =
        write_.was_under(rule) && scrapes_memberlist(stored(kube::scrape_annotation),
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

  // Returns the rule that claims the key, or else the first rule that selects the Service.
  [[nodiscard]] const ServiceRule& rule_that_gives(std::string_view key) const {
    for (const Claim& claim : write_.wanted().claims())
      if (claim.annotation->key == key) return *claim.rule;
    return *write_.wanted().hits().front();
  }

  static EvidenceSet old_if(bool is_old) { return evidence_if(is_old, Evidence::old_annotation); }

  void add_finding(Finding finding, EvidenceSet evidence = {}) {
    finding.evidence = evidence;
    write_.review().collector().add(std::move(finding), decision_);
  }

  // Applies the ratchet: a finding that the stored Service had too is marked as old, so that it
  // only warns even if the policy has raised its severity.
  void add_with_ratchet(Finding finding, const Claim& claim,
                        std::optional<std::string_view> value) {
    const bool is_old =
        value ? write_.already_differed(claim, *value) : write_.already_lacked(claim);
    add_finding(std::move(finding), old_if(is_old));
  }

  ServiceWrite& write_;
  const AnnotationPlan& plan_;
  Decision& decision_;
  std::vector<AnnotationFault> faults_;
  // The check of a demand has reported these annotations, or will in the validating phase.
  std::vector<const AnnotationRule*> settled_;
};

}  // namespace

void judge_service(const Review& review, Decision& decision) {
  const kube::AdmissionRequest& request = review.request;
  const bool is_write =
      request.operation == kube::Operation::create || request.operation == kube::Operation::update;
  if (!is_write || !request.object.present() || report_unreadable_labels(review, decision)) return;
  ServiceWrite write(review);
  const std::vector<const ServiceRule*>& rules = write.wanted().hits();
  if (rules.empty()) return;
  for (const ServiceRule* rule : rules)
    decision.rules.push_back({.rule = static_cast<std::size_t>(rule - review.model.services.data()),
                              .mode = rule->mode});
  if (request.object.annotations().state() == kube::StringMap::State::malformed)
    return report_malformed_metadata(review, *rules.front(),
                                     "metadata.annotations is not a map of strings", decision);
  AnnotationPlan plan(write);
  ServiceJudge(write, plan, decision).judge();
  if (review.phase == kube::Phase::mutate) std::move(plan).hand_out(decision);
}

}  // namespace tempo_admission::policy
