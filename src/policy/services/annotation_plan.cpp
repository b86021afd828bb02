// The plan has two lists: the additions are the values to write, and the deviations are the
// annotations that will still differ from their claim afterwards.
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

}  // namespace

// Returns the value as it may be shown. A value that a rule reads from a file may be secret.
std::string redacted_value(const DesiredAnnotation& claim, std::string_view value) {
  const auto* injected = std::get_if<InjectedValue>(&claim.annotation->value);
  return injected != nullptr ? "<from file " + injected->file + ">" : std::string(value);
}

AnnotationPlan::AnnotationPlan(ServiceWrite& write) : write_(write) {
  additions_.reserve(write.wanted().claims().size());
  for (const DesiredAnnotation& claim : write.wanted().claims()) plan(claim);
  drop_scraping_without_port();
  drop_what_does_not_fit();
}

void AnnotationPlan::plan(const DesiredAnnotation& claim) {
  const auto present = write_.service().annotations().find(claim.annotation->key);
  auto wanted = write_.wanted().value_of(claim);
  // A value such as {{ label "team" }} is a template, and fails if the Service lacks that label.
  if (!wanted.has_value())
    return deviations_.push_back({.claim = claim, .value = present, .wanted = std::move(wanted)});
  if (!present) return plan_missing(claim, *std::move(wanted));
  if (*present == *wanted) return;
  // The webhook replaces only an outdated value that it once wrote itself.
  const bool may_replace = write_.may_replace_after_service_change(claim, *present) ||
                           write_.may_replace_after_rule_change(claim, *present) ||
                           write_.may_replace_after_restore(claim, *present);
  if (may_replace)
    additions_.push_back({.claim = claim, .value = *std::move(wanted), .replaced = present});
  else
    deviations_.push_back({.claim = claim, .value = present, .wanted = std::move(wanted)});
}

bool AnnotationPlan::should_put_back(const DesiredAnnotation& claim, std::string_view stored,
                                     std::string_view wanted) const {
  // Usually the rule just adds its `wanted` value anew. But a rule with `operations: [CREATE]` may
  // add nothing in an update. And a new value could make a cloud replace a load balancer.
  if (claim.may_add && !write_.is_live_load_balancer()) return false;
  // A value that follows the Service, such as a port, is filled in anew even for a load balancer.
  if (write_.may_replace_after_service_change(claim, stored)) return false;
  const bool was_set_by_client =
      kube::author_of_annotation(write_.stored(), claim.annotation->key) == kube::Author::client;
  if (!was_set_by_client) return true;
  // A client, such as Helm, may remove its own value, unless the rule demands that very value.
  return claim.rule->makes_demands() && stored == wanted;
}

// Plans an annotation that the Service in the request lacks.
void AnnotationPlan::plan_missing(const DesiredAnnotation& claim, std::string wanted) {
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

const Addition* AnnotationPlan::addition_of(const DesiredAnnotation& claim) const {
  for (const Addition& addition : additions_)
    if (addition.claim.annotation == claim.annotation && addition.claim.rule == claim.rule)
      return &addition;
  return nullptr;
}

// Returns the value that the plan gives the annotation, or else the Service's present value, or "".
std::string_view AnnotationPlan::value_after_patch(std::string_view key) const {
  const Addition* held_back = nullptr;
  for (const Addition& addition : additions_) {
    if (addition.claim.annotation->key != key) continue;
    if (addition.claim.is_enforced()) return addition.value;
    // A rule that is not enforced replaces nothing, so the present value stays. For a missing key,
    // such a rule does count, so that the value which it would add can be checked.
    if (!addition.replaced) held_back = &addition;
  }
  if (held_back != nullptr) return held_back->value;
  return write_.service().annotations().find(key).value_or("");
}

namespace {

// The webhook recognizes its own values in later writes by the record, which is the annotation
// `added_annotation`. An entry of the record has a key, a rule and a digest of the value. This
// class brings the record in line with a plan.
class RecordUpdate {
 public:
  RecordUpdate(ServiceWrite& write, const AnnotationPlan& plan) : write_(write), plan_(plan) {}

  // Returns whether the patch should maintain the record at all.
  [[nodiscard]] bool is_wanted() const {
    const std::vector<DesiredAnnotation>& claims = write_.wanted().claims();
    // The values of the rules that ship with the program are known without an entry.
    if (!request_has_record() && std::ranges::none_of(claims, needs_record_entry)) return false;
    // An entry must follow the patch, or the webhook would not recognize the new value later.
    for (const Addition& addition : plan_.additions())
      if (patches_recorded_key(addition.claim)) return true;
    // A client owns the record after restoring a backup, for example.
    if (may_belong_to_client(added_annotation)) return false;
    // A cloud may react to any new annotation of a load balancer, and the record is not worth that.
    if (plan_.additions().empty() && write_.is_live_load_balancer()) return false;
    return std::ranges::any_of(claims, &DesiredAnnotation::is_enforced);
  }

  // Returns the record with entries for the webhook's new values, and without the entries of
  // annotations that are gone.
  [[nodiscard]] AddedAnnotations new_record() const {
    // If the request has no record, record() returns the record of the stored Service.
    AddedAnnotations record = write_.record();
    for (const DesiredAnnotation& claim : write_.wanted().claims()) {
      const auto& key = claim.annotation->key;
      if (!needs_record_entry(claim) && !record.has(key)) continue;
      const std::string_view value = plan_.value_after_patch(key);
      const bool is_value_recorded = !record.rule_of(key, value).empty();
      if (!is_value_recorded && is_ours_after_patch(claim)) record.set(claim, value);
    }
    record.keep_if([&](std::string_view key) { return !plan_.value_after_patch(key).empty(); });
    return record;
  }

 private:
  [[nodiscard]] bool request_has_record() const {
    return write_.service().annotations().contains(added_annotation);
  }

  // Author::webhook means that managedFields name no client as the key's owner.
  [[nodiscard]] bool may_belong_to_client(std::string_view key) const {
    return kube::author_of_annotation(write_.service(), key) != kube::Author::webhook;
  }

  [[nodiscard]] bool patches_recorded_key(const DesiredAnnotation& claim) const {
    const bool is_patched = claim.is_enforced() && plan_.addition_of(claim) != nullptr;
    return is_patched && request_has_record() && write_.record().has(claim.annotation->key);
  }

  [[nodiscard]] bool is_ours_after_patch(const DesiredAnnotation& claim) const {
    if (!claim.is_enforced()) return false;
    const auto& key = claim.annotation->key;
    const bool has_value_of_rule =
        write_.wanted().value_of(claim).value_or("") == plan_.value_after_patch(key);
    if (!has_value_of_rule) return false;
    // A client may have set the same value as the rule. The value then stays the client's.
    return !may_belong_to_client(key) || patches_recorded_key(claim);
  }

  ServiceWrite& write_;
  const AnnotationPlan& plan_;
};

}  // namespace

// Returns the new text of the record, or nullopt if the patch leaves the record alone.
std::optional<std::string> AnnotationPlan::record_to_write() const {
  const RecordUpdate update(write_, *this);
  if (!update.is_wanted()) return std::nullopt;
  std::string text = update.new_record().text();
  const auto text_in_request = write_.service().annotations().find(added_annotation);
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
    const DesiredAnnotation& claim = addition.claim;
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
