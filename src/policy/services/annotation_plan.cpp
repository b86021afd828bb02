// Plans the patch that gives a Service the annotations which the policy's rules want. A claim is
// one annotation that one rule wants. The plan has two lists: the additions are the values to
// write, and the deviations are the annotations that will still differ from their claim afterwards.
//
// Only the additions of enforced rules are sent to the API server. Rules that warn or audit are
// planned too, to show what they would do.
#include "policy/services/annotation_plan.hpp"

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "policy/model/service_rule.hpp"
#include "policy/services/added_annotations.hpp"
#include "policy/services/service_write.hpp"
#include "policy/services/wanted_annotations.hpp"
#include "tempo_admission/kube/annotations.hpp"
#include "tempo_admission/kube/json_patch.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/service_annotations.hpp"

namespace tempo_admission::policy {
namespace {

// Collects the operations that set annotations of one object.
class AnnotationPatch {
 public:
  explicit AnnotationPatch(const kube::StringMap& present) : present_(present) {}

  void add(std::string_view key, std::string value) { added_.emplace(key, std::move(value)); }
  void replace(std::string_view key, std::string value) {
    replaced_.push_back(kube::set_annotation(key, std::move(value)));
  }

  [[nodiscard]] std::vector<kube::PatchOp> operations() && {
    auto patch_operations = kube::add_missing(present_, std::move(added_));
    std::ranges::move(replaced_, std::back_inserter(patch_operations));
    return patch_operations;
  }

 private:
  kube::StringMap present_;
  kube::Annotations added_;
  std::vector<kube::PatchOp> replaced_;
};

// Returns whether managedFields show that no client, such as Helm or kubectl, owns the annotation.
// That is the case if a webhook added the annotation, and also if the annotation is still absent.
// Without managedFields, nothing is known and the result is false.
bool is_owned_by_nobody(const kube::Object& service, std::string_view key) {
  return kube::author_of_annotation(service, key) == kube::Author::webhook;
}

}  // namespace

// Returns the value as it may be shown. A value that a rule reads from a file may be secret.
std::string redacted_value(const Claim& claim, std::string_view value) {
  const auto* injected = std::get_if<InjectedValue>(&claim.annotation->value);
  return injected != nullptr ? "<from file " + injected->file + ">" : std::string(value);
}

AnnotationPlan::AnnotationPlan(ServiceWrite& write) : write_(write) {
  additions_.reserve(write.wanted().claims().size());
  for (const Claim& claim : write.wanted().claims()) plan(claim);
  drop_scraping_without_port();
  drop_what_does_not_fit();
}

void AnnotationPlan::plan(const Claim& claim) {
  const auto present = write_.service().annotations().find(claim.annotation->key);
  auto wanted = write_.wanted().value_of(claim);
  // A value such as {{ label "team" }} is a template, and fails if the Service lacks that label.
  if (!wanted.has_value())
    return deviations_.push_back({.claim = claim, .value = present, .wanted = std::move(wanted)});
  if (!present) return plan_missing(claim, *std::move(wanted));
  if (*present == *wanted) return;
  // The webhook replaces only a value that it once wrote itself. Such a value gets outdated when
  // the Service changes, when the rule changes, or when a backup brings an old value back.
  const bool may_replace = write_.may_change_with_service(claim, *present) ||
                           write_.may_change_with_rule(claim, *present) ||
                           write_.may_renew_recorded_value(claim, *present);
  if (may_replace)
    additions_.push_back({.claim = claim, .value = *std::move(wanted), .replaced = present});
  else
    deviations_.push_back({.claim = claim, .value = present, .wanted = std::move(wanted)});
}

// An update drops an annotation that had the value `stored`. Returns whether to put that value
// back. Otherwise the annotation is treated as if the Service had never had it.
bool AnnotationPlan::should_put_back(const Claim& claim, std::string_view stored,
                                     std::string_view wanted) const {
  // The stored value must be kept in either of two cases:
  // - the Service has a load balancer, which a cloud may replace when an annotation changes;
  // - the rule is only for CREATE, so it may not write a new value in an update.
  if (!write_.must_keep_stored_value(claim)) return false;
  // A value that the webhook keeps in step with the Service, such as a port, is filled in anew.
  if (write_.may_change_with_service(claim, stored)) return false;
  const bool was_set_by_client =
      kube::author_of_annotation(write_.stored(), claim.annotation->key) == kube::Author::client;
  if (!was_set_by_client) return true;
  // A client may remove a client's value, unless the rule makes that very value mandatory.
  return claim.rule->makes_demands() && stored == wanted;
}

// Plans an annotation that the Service in the request lacks. `claim.may_add` is false if the rule
// is not for this operation.
void AnnotationPlan::plan_missing(const Claim& claim, std::string wanted) {
  const auto stored = write_.stored().annotations().find(claim.annotation->key);
  const bool is_put_back = stored && should_put_back(claim, *stored, wanted);
  if (is_put_back && *stored != wanted) {
    // The patch writes the stored value, so the annotation will still differ from the claim.
    deviations_.push_back({.claim = claim, .value = stored, .wanted = std::move(wanted)});
    additions_.push_back({.claim = claim, .value = std::string(*stored)});
  } else if (is_put_back || claim.may_add) {
    additions_.push_back({.claim = claim, .value = std::move(wanted)});
  }
}

// If a rule cannot fill in prometheus.io/port, drops all its prometheus.io/ additions, because
// Prometheus would scrape every port. The additions of other rules stay, so that a rule in audit
// cannot undo an enforced one.
void AnnotationPlan::drop_scraping_without_port() {
  for (const Deviation& deviation : deviations_) {
    const bool port_stays_absent =
        !deviation.value && deviation.claim.annotation->key == scraped_port_key;
    if (!port_stays_absent) continue;
    std::erase_if(additions_, [&](const Addition& addition) {
      return addition.claim.rule == deviation.claim.rule &&
             addition.claim.annotation->key.starts_with("prometheus.io/");
    });
  }
}

// Gives up all additions if the API server would refuse the patched annotations as too large.
void AnnotationPlan::drop_what_does_not_fit() {
  if (additions_.empty()) return;
  const std::size_t bytes = bytes_after_patch();
  if (bytes <= kube::total_annotation_limit_bytes) return;
  overflow_ = Overflow{.rule = additions_.front().claim.rule, .bytes = bytes};
  additions_.clear();
}

std::size_t AnnotationPlan::bytes_after_patch() const {
  std::size_t bytes = write_.service().annotations().total_bytes();
  for (const Addition& addition : additions_) {
    bytes += addition.value.size();
    bytes = addition.replaced ? bytes - addition.replaced->size()
                              : bytes + addition.claim.annotation->key.size();
  }
  return bytes;
}

const Addition* AnnotationPlan::addition_of(const Claim& claim) const {
  for (const Addition& addition : additions_)
    if (addition.claim.annotation == claim.annotation && addition.claim.rule == claim.rule)
      return &addition;
  return nullptr;
}

// Returns the value that the plan gives the annotation, or else the Service's present value, or "".
std::string_view AnnotationPlan::value_after(std::string_view key) const {
  for (const Addition& addition : additions_) {
    if (addition.claim.annotation->key != key) continue;
    // A rule that is not enforced replaces nothing, so the present value stays. For a missing key,
    // such a rule does count, so that the value which it would add can be checked.
    if (addition.replaced && !addition.claim.is_enforced()) continue;
    return addition.value;
  }
  return write_.service().annotations().find(key).value_or("");
}

// The patch also maintains the record, by which the webhook recognizes its own values in later
// writes. The record is the annotation `added_annotation`. Each of its entries has a key, the rule
// that added the key, and a digest of the value.

// Returns whether the patch writes the claim's key, and the request's record already lists the key.
bool AnnotationPlan::writes_recorded_key(const Claim& claim) const {
  const bool is_patched = claim.is_enforced() && addition_of(claim) != nullptr;
  return is_patched && write_.service().annotations().contains(added_annotation) &&
         write_.record().has(claim.annotation->key);
}

// Returns whether the patch may touch the record at all.
bool AnnotationPlan::may_write_record() const {
  const bool outdates_an_entry = std::ranges::any_of(
      additions_, [&](const Addition& addition) { return writes_recorded_key(addition.claim); });
  // The entry must follow the patch, or the webhook would not recognize the new value later.
  if (outdates_an_entry) return true;
  // Otherwise the record is left alone if a client may own it, as after a restore from a backup.
  if (!is_owned_by_nobody(write_.service(), added_annotation)) return false;
  // A cloud may react to any new annotation of a load balancer, and the record is not worth that.
  if (additions_.empty() && write_.is_live_load_balancer()) return false;
  return std::ranges::any_of(write_.wanted().claims(), &Claim::is_enforced);
}

// Returns whether the value of the claim's annotation counts as the webhook's after the patch.
bool AnnotationPlan::is_value_ours(const Claim& claim) const {
  if (!claim.is_enforced()) return false;
  const auto& key = claim.annotation->key;
  const bool has_value_of_rule = write_.wanted().value_of(claim).value_or("") == value_after(key);
  if (!has_value_of_rule) return false;
  // A client may have set the same value as the rule. That value stays the client's, unless the
  // patch itself is renewing it.
  return is_owned_by_nobody(write_.service(), key) || writes_recorded_key(claim);
}

// Returns the record with entries for the webhook's new values, and without the entries of
// annotations that are gone.
AddedAnnotations AnnotationPlan::updated_record() const {
  // If an update has stripped the record, record() returns the record of the stored Service.
  AddedAnnotations record = write_.record();
  for (const Claim& claim : write_.wanted().claims()) {
    const auto& key = claim.annotation->key;
    // The values of the built-in rules need no entry, but an existing entry is kept up to date.
    if (!needs_record_entry(claim) && !record.has(key)) continue;
    const std::string_view value = value_after(key);
    const bool is_value_recorded = !record.rule_of(key, value).empty();
    if (!is_value_recorded && is_value_ours(claim)) record.set(claim, value);
  }
  record.keep_if([&](std::string_view key) { return !value_after(key).empty(); });
  return record;
}

// Returns the new text of the record, or nullopt if the patch leaves the record alone.
std::optional<std::string> AnnotationPlan::record_to_write() const {
  const auto text_in_request = write_.service().annotations().find(added_annotation);
  const bool is_record_in_use = text_in_request.has_value() ||
                                std::ranges::any_of(write_.wanted().claims(), needs_record_entry);
  if (!is_record_in_use || !may_write_record()) return std::nullopt;
  std::string text = updated_record().text();
  const std::size_t bytes = bytes_after_patch() + added_annotation.size() + text.size();
  if (bytes > kube::total_annotation_limit_bytes || text == text_in_request.value_or(""))
    return std::nullopt;
  return text;
}

// Moves the additions into the decision as two patches. The patch of the enforced rules is sent.
// The patch of the other rules is held back and only shown, so its values are redacted.
void AnnotationPlan::move_patches_into(Decision& decision) && {
  const kube::StringMap present = write_.service().annotations();
  AnnotationPatch sent(present);
  AnnotationPatch held_back(present);
  if (auto record = record_to_write()) {
    if (present.contains(added_annotation))
      sent.replace(added_annotation, *std::move(record));
    else
      sent.add(added_annotation, *std::move(record));
  }
  for (Addition& addition : additions_) {
    const Claim& claim = addition.claim;
    decision.rules[claim.rule_index].would_patch = true;
    AnnotationPatch& patch = claim.is_enforced() ? sent : held_back;
    auto value =
        claim.is_enforced() ? std::move(addition.value) : redacted_value(claim, addition.value);
    if (addition.replaced)
      patch.replace(claim.annotation->key, std::move(value));
    else
      patch.add(claim.annotation->key, std::move(value));
  }
  decision.patch = std::move(sent).operations();
  decision.would_patch = std::move(held_back).operations();
}

}  // namespace tempo_admission::policy
