// The plan has two lists: the additions are the values to write, and the deviations are the
// annotations that will still differ from their desired values afterwards.
//
// Only the additions of enforced rules are sent to the API server.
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
#include "policy/services/desired_annotations.hpp"
#include "policy/services/service_write.hpp"
#include "tempo_admission/kube/annotations.hpp"
#include "tempo_admission/kube/json_patch.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/service_annotations.hpp"

namespace tempo_admission::policy {
namespace {

// Collects the JSON Patch operations that set annotations of one object.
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

}  // namespace

// Returns the value as it may be shown. A value that a rule reads from a file may be secret.
std::string redacted_value(const DesiredAnnotation& desired, std::string_view value) {
  const auto* injected = std::get_if<InjectedValue>(&desired.annotation->value);
  return injected != nullptr ? "<from file " + injected->file + ">" : std::string(value);
}

AnnotationPlan::AnnotationPlan(ServiceWrite& write) : write_(write) {
  additions_.reserve(write.desired_annotations().effective().size());
  for (const DesiredAnnotation& desired : write.desired_annotations().effective())
    plan_annotation(desired);
  drop_prometheus_annotations_without_port();
  drop_additions_if_too_large();
}

void AnnotationPlan::plan_annotation(const DesiredAnnotation& desired) {
  const auto present = write_.service().annotations().find(desired.annotation->key);
  auto desired_value = write_.desired_annotations().value_of(desired);
  // A value such as {{ label "team" }} is a template, and fails if the Service lacks that label.
  if (!desired_value.has_value())
    return deviations_.push_back(
        {.desired = desired, .value = present, .desired_value = std::move(desired_value)});
  if (!present) return plan_missing_annotation(desired, *std::move(desired_value));
  if (*present == *desired_value) return;
  // The webhook replaces only an outdated value that it once wrote itself.
  const bool may_replace = write_.may_replace_after_service_change(desired, *present) ||
                           write_.may_replace_after_rule_change(desired, *present) ||
                           write_.may_replace_after_restore(desired, *present);
  if (may_replace)
    additions_.push_back(
        {.desired = desired, .value = *std::move(desired_value), .replaced = present});
  else
    deviations_.push_back(
        {.desired = desired, .value = present, .desired_value = std::move(desired_value)});
}

bool AnnotationPlan::should_restore_removed_annotation(const DesiredAnnotation& desired,
                                                       std::string_view stored,
                                                       std::string_view desired_value) const {
  // Restoring the stored value is usually needless, because the rule adds `desired_value` again.
  // There are two exceptions. A rule with `operations: [CREATE]` must not add a new value in an
  // update. And on a load balancer, a new value could make the cloud provider replace it.
  if (desired.may_add && !write_.is_existing_load_balancer()) return false;
  // Do not restore a value that is derived from the Service, such as a port. Such a value is
  // computed again, even for a load balancer.
  if (write_.may_replace_after_service_change(desired, stored)) return false;
  const bool was_set_by_client =
      kube::author_of_annotation(write_.stored(), desired.annotation->key) == kube::Author::client;
  if (!was_set_by_client) return true;
  // A client, such as Helm, may remove its own value. The exception is the rule's value, if the
  // rule insists on it or if a load balancer could become public without it.
  return stored == desired_value &&
         (desired.rule->makes_demands() || write_.configures_existing_load_balancer(desired));
}

// Plans an annotation that the Service in the request lacks.
void AnnotationPlan::plan_missing_annotation(const DesiredAnnotation& desired,
                                             std::string desired_value) {
  const auto stored = write_.stored().annotations().find(desired.annotation->key);
  // A new setting can make the provider replace the load balancer, so it is only reported.
  if (!stored && write_.configures_existing_load_balancer(desired))
    return deviations_.push_back(
        {.desired = desired, .value = std::nullopt, .desired_value = std::move(desired_value)});
  const bool is_put_back =
      stored && should_restore_removed_annotation(desired, *stored, desired_value);
  if (is_put_back && *stored != desired_value) {
    // The patch restores the stored value, which is not the rule's value. So this is both a value
    // to write and a difference to report.
    deviations_.push_back(
        {.desired = desired, .value = stored, .desired_value = std::move(desired_value)});
    additions_.push_back({.desired = desired, .value = std::string(*stored)});
  } else if (is_put_back || desired.may_add) {
    additions_.push_back({.desired = desired, .value = std::move(desired_value)});
  }
}

// If a rule cannot fill in prometheus.io/port, drops all of that rule's prometheus.io/ additions,
// because Prometheus would otherwise scrape every port. The additions of other rules stay, so that
// a failing rule in `audit` cannot cancel the patch of a rule in `enforce`.
void AnnotationPlan::drop_prometheus_annotations_without_port() {
  for (const AnnotationDeviation& deviation : deviations_) {
    const bool port_stays_absent =
        !deviation.value && deviation.desired.annotation->key == scraped_port_key;
    if (!port_stays_absent) continue;
    std::erase_if(additions_, [&](const AnnotationAddition& addition) {
      return addition.desired.rule == deviation.desired.rule &&
             addition.desired.annotation->key.starts_with("prometheus.io/");
    });
  }
}

// Drops all additions if the API server would refuse the patched annotations as too large.
void AnnotationPlan::drop_additions_if_too_large() {
  if (additions_.empty()) return;
  const std::size_t bytes = bytes_after_patch();
  if (bytes <= kube::total_annotation_limit_bytes) return;
  overflow_ = AnnotationSizeOverflow{.rule = additions_.front().desired.rule, .bytes = bytes};
  additions_.clear();
}

std::size_t AnnotationPlan::bytes_after_patch() const {
  std::size_t bytes = write_.service().annotations().total_bytes();
  for (const AnnotationAddition& addition : additions_) {
    bytes += addition.value.size();
    bytes = addition.replaced ? bytes - addition.replaced->size()
                              : bytes + addition.desired.annotation->key.size();
  }
  return bytes;
}

const AnnotationAddition* AnnotationPlan::find_addition(const DesiredAnnotation& desired) const {
  for (const AnnotationAddition& addition : additions_)
    if (addition.desired.annotation == desired.annotation && addition.desired.rule == desired.rule)
      return &addition;
  return nullptr;
}

// Returns the value that the plan gives the annotation, or else the Service's present value, or "".
std::string_view AnnotationPlan::value_after_patch(std::string_view key) const {
  const AnnotationAddition* unenforced_addition = nullptr;
  for (const AnnotationAddition& addition : additions_) {
    if (addition.desired.annotation->key != key) continue;
    if (addition.desired.is_enforced()) return addition.value;
    // This rule only warns or audits, so its value is never written. If the key is missing, the
    // proposed value is returned anyway, so that it can be checked. An existing value wins.
    if (!addition.replaced) unenforced_addition = &addition;
  }
  if (unenforced_addition != nullptr) return unenforced_addition->value;
  return write_.service().annotations().find(key).value_or("");
}

namespace {

// Computes the new contents of the "record": the annotation tempo-admission.io/added, by which the
// webhook recognizes its own values in later writes. Each entry has a key, a rule name and a digest
// of the value.
class TrackingAnnotationUpdate {
 public:
  TrackingAnnotationUpdate(ServiceWrite& write, const AnnotationPlan& plan)
      : write_(write), plan_(plan) {}

  // Returns whether the patch should create or update the annotation tempo-admission.io/added.
  [[nodiscard]] bool is_needed() const {
    const std::vector<DesiredAnnotation>& desired_annotations =
        write_.desired_annotations().effective();
    // There is nothing to list if all values are the well-known values of built-in rules.
    if (!request_has_tracking_annotation() &&
        std::ranges::none_of(desired_annotations, must_be_tracked_as_webhook_added))
      return false;
    // If the patch changes a value that tempo-admission.io/added lists, its entry must change too.
    // Otherwise the webhook would not recognize the new value as its own later.
    for (const AnnotationAddition& addition : plan_.additions())
      if (patch_changes_tracked_annotation(addition.desired)) return true;
    // Leave tempo-admission.io/added alone if a client owns it, as after a restore from a backup.
    if (may_be_owned_by_api_client(added_annotation)) return false;
    // A cloud provider may react to any new annotation on a load balancer, so do not patch one only
    // to write tempo-admission.io/added.
    if (plan_.additions().empty() && write_.is_existing_load_balancer()) return false;
    return std::ranges::any_of(desired_annotations, &DesiredAnnotation::is_enforced);
  }

  // Returns the new contents of tempo-admission.io/added. The webhook's new values get entries, and
  // annotations that no longer exist lose theirs.
  [[nodiscard]] AddedAnnotations build_updated_tracking_annotation() const {
    // Starts from the entries in the request's Service, or else those in the stored Service.
    AddedAnnotations record = write_.record();
    for (const DesiredAnnotation& desired : write_.desired_annotations().effective()) {
      const auto& key = desired.annotation->key;
      if (!must_be_tracked_as_webhook_added(desired) && !record.has(key)) continue;
      const std::string_view value = plan_.value_after_patch(key);
      const bool is_value_recorded = !record.rule_of(key, value).empty();
      if (!is_value_recorded && will_webhook_own_value_after_patch(desired))
        record.set(desired, value);
    }
    record.keep_if([&](std::string_view key) { return !plan_.value_after_patch(key).empty(); });
    return record;
  }

 private:
  [[nodiscard]] bool request_has_tracking_annotation() const {
    return write_.service().annotations().contains(added_annotation);
  }

  // Returns false only if managedFields show that no client, such as Helm, owns the annotation.
  [[nodiscard]] bool may_be_owned_by_api_client(std::string_view key) const {
    return kube::author_of_annotation(write_.service(), key) != kube::Author::webhook;
  }

  [[nodiscard]] bool patch_changes_tracked_annotation(const DesiredAnnotation& desired) const {
    const bool is_patched = desired.is_enforced() && plan_.find_addition(desired) != nullptr;
    return is_patched && request_has_tracking_annotation() &&
           write_.record().has(desired.annotation->key);
  }

  [[nodiscard]] bool will_webhook_own_value_after_patch(const DesiredAnnotation& desired) const {
    if (!desired.is_enforced()) return false;
    const auto& key = desired.annotation->key;
    const bool has_value_of_rule =
        write_.desired_annotations().value_of(desired).value_or("") == plan_.value_after_patch(key);
    if (!has_value_of_rule) return false;
    // A client such as Helm may have set the same value as the rule. The webhook must not claim
    // that value as its own, unless this patch overwrites a value that the webhook added earlier.
    return !may_be_owned_by_api_client(key) || patch_changes_tracked_annotation(desired);
  }

  ServiceWrite& write_;
  const AnnotationPlan& plan_;
};

}  // namespace

// Returns the new text of the annotation tempo-admission.io/added. Returns nullopt if that
// annotation needs no change, or if it would make the annotations too large.
std::optional<std::string> AnnotationPlan::build_tracking_annotation_if_changed() const {
  const TrackingAnnotationUpdate update(write_, *this);
  if (!update.is_needed()) return std::nullopt;
  std::string text = update.build_updated_tracking_annotation().text();
  const auto text_in_request = write_.service().annotations().find(added_annotation);
  const std::size_t bytes = bytes_after_patch() + added_annotation.size() + text.size();
  if (bytes > kube::total_annotation_limit_bytes || text == text_in_request.value_or(""))
    return std::nullopt;
  return text;
}

// Moves the additions into the decision as two patches. The patch of the enforced rules is sent.
// The patch of the other rules is held back and only shown, so its values are redacted.
void AnnotationPlan::move_patches_into(ReviewResult& result) && {
  const kube::StringMap present = write_.service().annotations();
  AnnotationPatch enforced_patch(present);
  AnnotationPatch unenforced_patch(present);
  if (auto record = build_tracking_annotation_if_changed()) {
    if (present.contains(added_annotation))
      enforced_patch.replace(added_annotation, *std::move(record));
    else
      enforced_patch.add(added_annotation, *std::move(record));
  }
  for (AnnotationAddition& addition : additions_) {
    const DesiredAnnotation& desired = addition.desired;
    result.rules[desired.rule_index].would_patch = true;
    AnnotationPatch& patch = desired.is_enforced() ? enforced_patch : unenforced_patch;
    auto value =
        desired.is_enforced() ? std::move(addition.value) : redacted_value(desired, addition.value);
    if (addition.replaced)
      patch.replace(desired.annotation->key, std::move(value));
    else
      patch.add(desired.annotation->key, std::move(value));
  }
  result.patch = std::move(enforced_patch).operations();
  result.would_patch = std::move(unenforced_patch).operations();
}

}  // namespace tempo_admission::policy
