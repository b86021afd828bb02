// service() is the object of the request, and stored() is the object before an update.
#include "policy/services/service_write.hpp"

#include <algorithm>
#include <string_view>

#include "policy/model/object_filter.hpp"
#include "policy/model/service_rule.hpp"
#include "policy/services/added_annotations.hpp"
#include "policy/services/wanted_annotations.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/annotations.hpp"
#include "tempo_admission/policy/service_annotations.hpp"

namespace tempo_admission::policy {

// The command `scan` lists the Services of a cluster, and presents each as a creation with this
// flag set.
bool ServiceWrite::is_asked_by_scan() const {
  return review_.terms.is_stored;
}

// Returns whether a command inspects an existing Service, which nobody is writing. Besides `scan`,
// that is the command `check` on the output of `kubectl get`, which has a resourceVersion.
bool ServiceWrite::is_only_inspected() const {
  if (is_asked_by_scan()) return true;
  const bool is_asked_by_api_server = review_.has_writer();
  return !is_asked_by_api_server && !is_update() &&
         service().metadata()["resourceVersion"].string();
}

// A cloud may replace or expose a load balancer whose annotations change, so an edited rule must
// not change them.
bool ServiceWrite::is_live_load_balancer() const {
  return is_load_balancer(service()) &&
         (is_only_inspected() || !becomes_load_balancer(review_.request));
}

// Returns the record: the annotation in which the webhook lists the values that it has added, and
// their rules. The stored record is the fallback, because an update may strip all annotations.
AddedAnnotations ServiceWrite::record() const {
  const auto written_record = service().annotations().find(added_annotation);
  return AddedAnnotations(
      written_record.value_or(stored().annotations().find(added_annotation).value_or("")));
}

// A client is the author if it owns the key in the stored or in the new Service.
kube::Author ServiceWrite::author_of(std::string_view key) const {
  const auto stored_author = kube::author_of_annotation(stored(), key);
  return stored_author == kube::Author::client ? stored_author
                                               : kube::author_of_annotation(service(), key);
}

// Returns the rules that select the stored Service, and their claims on it.
DesiredAnnotations& ServiceWrite::wanted_of_stored() {
  if (!wanted_of_stored_) wanted_of_stored_.emplace(review_, stored());
  return *wanted_of_stored_;
}

// A rule's value can be a template, such as {{ port "http-metrics" }}. Returns whether the stored
// annotation has `value`, and looks filled in from a template.
bool ServiceWrite::was_filled_in_as(const DesiredAnnotation& claim, std::string_view value) {
  const auto& key = claim.annotation->key;
  if (!claim.depends_on_service() || stored().annotations().find(key) != value) return false;
  return std::ranges::any_of(
      wanted_of_stored().claims(), [&](const DesiredAnnotation& stored_claim) {
        // A rule that only warns or audits has written nothing, so an enforced claim ignores that
        // rule.
        if (claim.is_enforced() && !stored_claim.is_enforced()) return false;
        return stored_claim.annotation->key == key && stored_claim.depends_on_service() &&
               wanted_of_stored().value_of(stored_claim) == value;
      });
}

// The record may name a rule that this policy lacks. Such a rule may belong to a second
// installation of the webhook, whose values must be left alone.
bool ServiceWrite::policy_has_rule(std::string_view name) const {
  return std::ranges::count(review_.model.services, name, &ServiceRule::name) > 0;
}

bool ServiceWrite::would_change_load_balancer(const DesiredAnnotation& claim) {
  return is_live_load_balancer() &&
         wanted_.value_of(claim) != stored().annotations().find(claim.annotation->key).value_or("");
}

// Returns whether the record is proof enough that the webhook wrote the claim's annotation.
bool ServiceWrite::may_trust_record(const DesiredAnnotation& claim) const {
  // Any writer can forge the record, so the record must not get a wrong value past validation.
  if (review_.phase == kube::Phase::validate && claim.is_enforced()) return false;
  if (!is_only_inspected()) return true;
  // `scan` reports a stale value as it stands, and not as a restore would leave it.
  if (is_asked_by_scan()) return false;
  // `check` shows the patch of the next update. Its input from `kubectl get` usually lacks
  // managedFields, so the record stands in for them.
  const bool next_update_may_patch =
      !is_live_load_balancer() && covers(claim.rule->filter, kube::Operation::update);
  return next_update_may_patch && author_of(claim.annotation->key) != kube::Author::client;
}

// Each of the next functions returns whether the webhook may replace `present`, the Service's
// value, with the claim's value.

// 1. The value came from a template, and the Service has changed, for example its port.
bool ServiceWrite::may_replace_after_service_change(const DesiredAnnotation& claim,
                                                    std::string_view present) {
  // For example, a rule with `operations: [CREATE]` may add no new value in an update.
  if (!claim.may_add) return false;
  return was_filled_in_as(claim, present) &&
         author_of(claim.annotation->key) == kube::Author::webhook;
}

// 2. Somebody has edited the rule.
bool ServiceWrite::may_replace_after_rule_change(const DesiredAnnotation& claim,
                                                 std::string_view present) const {
  const auto& key = claim.annotation->key;
  if (!claim.may_add || is_live_load_balancer()) return false;
  if (author_of(key) != kube::Author::webhook) return false;
  // Only an update can give an existing Service the new value.
  if (is_only_inspected() && !covers(claim.rule->filter, kube::Operation::update)) return false;
  // Some webhook wrote the value, and the record tells whether this webhook did.
  const AddedAnnotations added = record();
  if (added.has(key)) {
    // rule_of() returns "" if somebody has overwritten the recorded value.
    const std::string_view recorded_rule = added.rule_of(key, present);
    return policy_has_rule(recorded_rule);
  }
  // The rules that ship with the program write no record, and are known by their fixed values.
  return is_update() && value_of_built_in_rule(claim) == present;
}

// 3. A backup brings an old value back. managedFields then name the restoring client as the
// author, so only the record shows that the value is the webhook's.
bool ServiceWrite::may_replace_after_restore(const DesiredAnnotation& claim,
                                             std::string_view present) {
  if (!may_trust_record(claim)) return false;
  const AddedAnnotations added = record();
  const std::string_view recorded_rule = added.rule_of(claim.annotation->key, present);
  const bool is_value_recorded = !recorded_rule.empty();
  if (!is_value_recorded) return false;
  // A rule with the option `exact` refuses a newly wrong value. Replacing the value saves the write
  // from that refusal, in an update too.
  if (claim.is_exact)
    return !would_change_load_balancer(claim) && !already_differed(claim, present);
  // For any other rule, only a creation counts as a restore.
  return !is_update() && policy_has_rule(recorded_rule);
}

// The remaining functions tell whether a fault is old, because an old fault must not block an
// update. No fault is old when a Service becomes a load balancer, because the cloud then builds
// the balancer from the annotations.
bool ServiceWrite::creates_service_or_load_balancer() const {
  return !is_update() || becomes_load_balancer(review_.request);
}

bool ServiceWrite::already_selected_by(const ServiceRule& rule) {
  return !creates_service_or_load_balancer() &&
         std::ranges::count(wanted_of_stored().selecting_rules(), &rule) > 0;
}

bool ServiceWrite::already_lacked(const DesiredAnnotation& claim) {
  return !stored().annotations().contains(claim.annotation->key) &&
         already_selected_by(*claim.rule);
}

// Returns whether the stored Service had this value, and it was wrong then too. An unchanged value
// can be newly wrong, for example if the write changes the port that the template reads.
bool ServiceWrite::already_differed(const DesiredAnnotation& claim, std::string_view value) {
  if (creates_service_or_load_balancer() ||
      stored().annotations().find(claim.annotation->key) != value)
    return false;
  const bool was_claimed = std::ranges::count(wanted_of_stored().claims(), claim.annotation,
                                              &DesiredAnnotation::annotation) > 0;
  return was_claimed && wanted_of_stored().value_of(claim) != value;
}

}  // namespace tempo_admission::policy
