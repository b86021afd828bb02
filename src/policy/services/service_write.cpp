// Works out where the value of a Service's annotation comes from, and so whether the webhook may
// change it. A claim is an annotation that a rule gives the Service, and the record is an
// annotation that lists what the webhook has added.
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

// Returns whether the Service was read from a cluster, and is not being written. The command `scan`
// says so, and `check` knows the output of `kubectl get` by its resourceVersion.
bool ServiceWrite::is_from_cluster() const {
  return review_.terms.is_stored || (!review_.has_writer() && !stored().present() &&
                                     service().metadata()["resourceVersion"].string());
}

bool ServiceWrite::is_live_load_balancer() const {
  return is_load_balancer(service()) &&
         (is_from_cluster() || !becomes_load_balancer(review_.request));
}

// Falls back to the stored record, because an update may have stripped all annotations.
AddedAnnotations ServiceWrite::record() const {
  const auto written_record = service().annotations().find(added_annotation);
  return AddedAnnotations(
      written_record.value_or(stored().annotations().find(added_annotation).value_or("")));
}

// A client counts as the author if it owns the key in the stored Service. Otherwise the new Service
// decides.
kube::Author ServiceWrite::author_of(std::string_view key) const {
  const auto stored_author = kube::author_of_annotation(stored(), key);
  return stored_author == kube::Author::client ? stored_author
                                               : kube::author_of_annotation(service(), key);
}

// Returns whether the stored Service has this value, and a template yields it for that Service. For
// an enforced claim, only the templates of enforced rules count.
bool ServiceWrite::is_from_template(const Claim& claim, std::string_view value) {
  const auto& key = claim.annotation->key;
  if (!claim.is_templated() || stored().annotations().find(key) != value) return false;
  return std::ranges::any_of(wanted_of_stored().claims(), [&](const Claim& stored_claim) {
    return stored_claim.annotation->key == key && stored_claim.is_templated() &&
           wanted_of_stored().value_of(stored_claim) == value &&
           (stored_claim.is_enforced() || !claim.is_enforced());
  });
}

bool ServiceWrite::follows_service(const Claim& claim, std::string_view value) {
  return !claim.only_keeps && is_from_template(claim, value) &&
         author_of(claim.annotation->key) == kube::Author::webhook;
}

// Returns whether a rule of this policy added the value, so that it may change with the rule. The
// value must be recorded or built in, because any other may come from another webhook.
bool ServiceWrite::follows_rule(const Claim& claim, std::string_view value) const {
  const auto& key = claim.annotation->key;
  if (keeps_stored_value(claim) || author_of(key) != kube::Author::webhook) return false;
  if (is_from_cluster() && !follows_at_next_update(claim)) return false;
  const AddedAnnotations added = record();
  if (!added.has(key)) return stored().present() && built_in_value(claim) == value;
  const std::string_view rule = added.rule_of(key, value);
  return std::ranges::count(review_.model.services, rule, &ServiceRule::name) > 0;
}

// Returns whether the next update would bring the value in line with its rule. An unknown author is
// accepted, because `kubectl get` hides who owns a field.
bool ServiceWrite::follows_at_next_update(const Claim& claim) const {
  return !is_live_load_balancer() && covers(claim.rule->filter, kube::Operation::update) &&
         author_of(claim.annotation->key) != kube::Author::client;
}

// Returns whether to replace an outdated value that the record shows to be the webhook's, even if a
// client owns it now, as after a restore from a backup.
bool ServiceWrite::renews_own_value(const Claim& claim, std::string_view value) {
  // A writer can forge the record, so an enforced rule trusts it for patching but not for
  // validating.
  if (review_.phase == kube::Phase::validate && claim.is_enforced()) return false;
  const auto& key = claim.annotation->key;
  const AddedAnnotations added = record();
  const std::string_view rule = added.rule_of(key, value);
  if (rule.empty() || review_.terms.is_stored) return false;
  if (is_from_cluster() && !follows_at_next_update(claim)) return false;
  // Without `exact`, a value is renewed only when the Service is created. The recorded rule must be
  // in this policy, or it may belong to another installation of the webhook.
  if (!claim.is_exact)
    return !stored().present() &&
           std::ranges::count(review_.model.services, rule, &ServiceRule::name) > 0;
  // With `exact`, renewing saves the write from a refusal. An old difference is tolerated anyway,
  // and a live load balancer must keep its stored value.
  const bool changes_balancer =
      is_live_load_balancer() &&
      wanted_.value_of(claim) != stored().annotations().find(key).value_or("");
  return !changes_balancer && !already_differed(claim, value);
}

bool ServiceWrite::was_under(const ServiceRule& rule) {
  return !counts_as_new() && std::ranges::count(wanted_of_stored().hits(), &rule) > 0;
}

bool ServiceWrite::already_lacked(const Claim& claim) {
  return !stored().annotations().contains(claim.annotation->key) && was_under(*claim.rule);
}

// Returns whether the stored Service had this value, and it was wrong then too. An unchanged value
// can be newly wrong, for example if the write changes the port that the template reads.
bool ServiceWrite::already_differed(const Claim& claim, std::string_view value) {
  if (counts_as_new() || stored().annotations().find(claim.annotation->key) != value) return false;
  const bool was_claimed =
      std::ranges::count(wanted_of_stored().claims(), claim.annotation, &Claim::annotation) > 0;
  return was_claimed && wanted_of_stored().value_of(claim) != value;
}

WantedAnnotations& ServiceWrite::wanted_of_stored() {
  if (!wanted_of_stored_) wanted_of_stored_.emplace(review_, stored());
  return *wanted_of_stored_;
}

bool ServiceWrite::counts_as_new() const {
  return !stored().present() || becomes_load_balancer(review_.request);
}

}  // namespace tempo_admission::policy
