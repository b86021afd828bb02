// service() is the object of the request, and stored() is the object before an update.
#include "policy/services/service_write.hpp"

#include <algorithm>
#include <string_view>

#include "policy/model/object_filter.hpp"
#include "policy/model/service_rule.hpp"
#include "policy/services/added_annotations.hpp"
#include "policy/services/desired_annotations.hpp"
#include "policy/services/load_balancer_keys.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/annotations.hpp"
#include "tempo_admission/policy/service_annotations.hpp"

namespace tempo_admission::policy {

// The command `scan` lists the Services of a cluster, and presents each as a creation with
// `is_stored` set.
bool ServiceWrite::is_from_scan() const {
  return review_.terms.is_stored;
}

// Returns whether the Service already exists and is only being inspected, not written. That is the
// case for `scan`, and for `check` on the output of `kubectl get`, recognized by its
// resourceVersion.
bool ServiceWrite::is_read_only_check_of_existing_service() const {
  if (is_from_scan()) return true;
  const bool is_from_api_server = review_.has_writer();
  return !is_from_api_server && !is_update() && service().metadata()["resourceVersion"].string();
}

// Returns whether the Service already has a load balancer. Callers avoid changing its annotations,
// because the cloud provider may then replace or expose the load balancer.
bool ServiceWrite::is_existing_load_balancer() const {
  return is_load_balancer(service()) &&
         (is_read_only_check_of_existing_service() || !becomes_load_balancer(review_.request));
}

bool ServiceWrite::configures_existing_load_balancer(const DesiredAnnotation& desired) const {
  return is_load_balancer_key(desired.annotation->key) && is_existing_load_balancer();
}

// Returns the parsed annotation tempo-admission.io/added, in which the webhook lists its own
// values. Falls back to the stored Service's copy, because an update may strip all annotations.
AddedAnnotations ServiceWrite::record() const {
  const auto record_in_request = service().annotations().find(added_annotation);
  return AddedAnnotations(
      record_in_request.value_or(stored().annotations().find(added_annotation).value_or("")));
}

// A client is the author if it owns the key in the stored or in the new Service. With Helm 3, a
// user may add an annotation to the chart that the webhook has already added with the same value.
// The annotation then still counts as the webhook's until the next helm upgrade.
kube::Author ServiceWrite::author_of(std::string_view key) const {
  const auto stored_author = kube::author_of_annotation(stored(), key);
  return stored_author == kube::Author::client ? stored_author
                                               : kube::author_of_annotation(service(), key);
}

// Computes the desired annotations of the stored Service on the first call.
DesiredAnnotations& ServiceWrite::stored_desired_annotations() {
  if (!stored_desired_annotations_) stored_desired_annotations_.emplace(review_, stored());
  return *stored_desired_annotations_;
}

// Returns whether `value` is in the stored Service, and is also what a rule's template, such as {{
// port "http-metrics" }}, yields for that Service.
bool ServiceWrite::is_template_result_for_stored_service(const DesiredAnnotation& desired,
                                                         std::string_view value) {
  const auto& key = desired.annotation->key;
  if (!desired.depends_on_service() || stored().annotations().find(key) != value) return false;
  return std::ranges::any_of(
      stored_desired_annotations().effective(), [&](const DesiredAnnotation& previous) {
        // If `desired` is enforced, only enforced rules count. A rule in `warn` or `audit` never
        // patches, so it cannot have written the stored value.
        if (desired.is_enforced() && !previous.is_enforced()) return false;
        return previous.annotation->key == key && previous.depends_on_service() &&
               stored_desired_annotations().value_of(previous) == value;
      });
}

// Used for rule names from tempo-admission.io/added. A name that this policy lacks may belong to a
// second installation of the webhook, whose values must be left alone.
bool ServiceWrite::policy_has_rule(std::string_view name) const {
  return std::ranges::count(review_.model.services, name, &ServiceRule::name) > 0;
}

bool ServiceWrite::would_change_load_balancer(const DesiredAnnotation& desired) {
  return is_existing_load_balancer() &&
         desired_annotations_.value_of(desired) !=
             stored().annotations().find(desired.annotation->key).value_or("");
}

// Returns whether tempo-admission.io/added (the record) may be taken as proof that the webhook
// wrote the value.
bool ServiceWrite::may_trust_tracking_annotation(const DesiredAnnotation& desired) const {
  // Anyone can forge tempo-admission.io/added, so it must not get a wrong value past validation.
  if (review_.phase == kube::Phase::validate && desired.is_enforced()) return false;
  if (!is_read_only_check_of_existing_service()) return true;
  // `scan` reports a stale value as it is now, not as it would be after a restore.
  if (is_from_scan()) return false;
  // The command `check` previews the next update's patch. Its input from `kubectl get` usually
  // lacks managedFields, so tempo-admission.io/added must show who wrote the value.
  const bool next_update_may_patch =
      !is_existing_load_balancer() && covers(desired.rule->filter, kube::Operation::update);
  return next_update_may_patch && author_of(desired.annotation->key) != kube::Author::client;
}

// Each of the next functions returns whether the webhook may replace `present`, the Service's
// value, with the desired value.

// Case 1: the value came from a template, and the Service has changed, for example its port.
bool ServiceWrite::may_replace_after_service_change(const DesiredAnnotation& desired,
                                                    std::string_view present) {
  // For example, a rule with `operations: [CREATE]` must not add a new value in an update.
  if (!desired.may_add) return false;
  return is_template_result_for_stored_service(desired, present) &&
         author_of(desired.annotation->key) == kube::Author::webhook;
}

// Case 2: the rule has been edited since the webhook added the value.
bool ServiceWrite::may_replace_after_rule_change(const DesiredAnnotation& desired,
                                                 std::string_view present) const {
  const auto& key = desired.annotation->key;
  if (!desired.may_add || is_existing_load_balancer()) return false;
  if (author_of(key) != kube::Author::webhook) return false;
  // Only an update can give an existing Service the new value.
  if (is_read_only_check_of_existing_service() &&
      !covers(desired.rule->filter, kube::Operation::update))
    return false;
  // Some webhook wrote the value. tempo-admission.io/added shows whether it was this webhook.
  const AddedAnnotations added = record();
  if (added.has(key)) {
    // rule_of() returns "" if somebody has overwritten the recorded value.
    const std::string_view recorded_rule = added.rule_of(key, present);
    return policy_has_rule(recorded_rule);
  }
  // The fixed values of built-in rules have no entry, and are recognized by the value itself.
  return is_update() && find_built_in_annotation_value(desired) == present;
}

// Case 3: a restore from a backup brings an old value back. managedFields then list the restoring
// client as the author, so only tempo-admission.io/added shows that the value is the webhook's.
bool ServiceWrite::may_replace_after_restore(const DesiredAnnotation& desired,
                                             std::string_view present) {
  if (!may_trust_tracking_annotation(desired)) return false;
  const AddedAnnotations added = record();
  const std::string_view recorded_rule = added.rule_of(desired.annotation->key, present);
  const bool is_value_recorded = !recorded_rule.empty();
  if (!is_value_recorded) return false;
  // A rule with `exact` would refuse the restored value. Replacing the value lets the write
  // succeed, so that is done for updates as well as for creations.
  if (desired.is_exact)
    return !would_change_load_balancer(desired) &&
           !had_same_wrong_value_before_update(desired, present);
  // For a rule without `exact`, the value is replaced only if the restore creates the Service.
  return !is_update() && policy_has_rule(recorded_rule);
}

// In these two cases, every problem counts as new and may block the write. A change to the type
// LoadBalancer is treated like a creation, because the cloud provider then builds the load balancer
// from the annotations.
bool ServiceWrite::creates_service_or_load_balancer() const {
  return !is_update() || becomes_load_balancer(review_.request);
}

bool ServiceWrite::was_already_selected_by(const ServiceRule& rule) {
  return !creates_service_or_load_balancer() &&
         std::ranges::count(stored_desired_annotations().selecting_rules(), &rule) > 0;
}

bool ServiceWrite::was_missing_before_update(const DesiredAnnotation& desired) {
  return !stored().annotations().contains(desired.annotation->key) &&
         was_already_selected_by(*desired.rule);
}

// Returns whether the stored Service had this value, and it was wrong then too. An unchanged value
// can be newly wrong, for example if the write changes the port that the template reads.
bool ServiceWrite::had_same_wrong_value_before_update(const DesiredAnnotation& desired,
                                                      std::string_view value) {
  if (creates_service_or_load_balancer() ||
      stored().annotations().find(desired.annotation->key) != value)
    return false;
  const bool was_desired =
      std::ranges::count(stored_desired_annotations().effective(), desired.annotation,
                         &DesiredAnnotation::annotation) > 0;
  return was_desired && stored_desired_annotations().value_of(desired) != value;
}

}  // namespace tempo_admission::policy
