// Plans the patch of a Service's annotations. A claim is an annotation that a rule gives the
// Service. An unmet claim becomes an addition, which the patch writes, or a deviation, which stays.
// The record is an annotation that lists what the webhook has added.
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
  if (!wanted)
    return deviations_.push_back({.claim = claim, .value = present, .wanted = std::move(wanted)});
  if (!present) return add_or_put_back(claim, *std::move(wanted));
  if (*present == *wanted) return;
  // The webhook replaces only a value that it wrote itself: one whose template now gives another
  // result, one whose rule has changed, or one that comes back from a backup.
  const bool may_replace = write_.follows_service(claim, *present) ||
                           write_.follows_rule(claim, *present) ||
                           write_.renews_own_value(claim, *present);
  if (may_replace)
    additions_.push_back({.claim = claim, .value = *std::move(wanted), .replaced = present});
  else
    deviations_.push_back({.claim = claim, .value = present, .wanted = std::move(wanted)});
}

// Plans an annotation that the written Service lacks. It usually gets the rule's value. The stored
// value is put back instead for a live load balancer, which must not change, and for a rule that
// may add nothing in this operation (`only_keeps`).
void AnnotationPlan::add_or_put_back(const Claim& claim, std::string wanted) {
  const auto& key = claim.annotation->key;
  const auto stored = write_.stored().annotations().find(key);
  const bool prefers_stored_value =
      stored && write_.keeps_stored_value(claim) && !write_.follows_service(claim, *stored);
  // A client may remove what a client wrote, unless the rule demands exactly that value.
  const bool is_put_back =
      prefers_stored_value &&
      (kube::author_of_annotation(write_.stored(), key) != kube::Author::client ||
       (claim.rule->makes_demands() && *stored == wanted));
  if (claim.only_keeps && !is_put_back) return;
  if (is_put_back && *stored != wanted)
    deviations_.push_back(
        {.claim = claim, .value = stored, .wanted = std::exchange(wanted, std::string(*stored))});
  additions_.push_back({.claim = claim, .value = std::move(wanted)});
}

// If a rule cannot fill in prometheus.io/port, drops all its prometheus.io/ additions, because
// Prometheus would scrape every port. The additions of other rules stay, so that a rule in audit
// cannot undo an enforced one.
void AnnotationPlan::drop_scraping_without_port() {
  for (const Deviation& unfilled : deviations_) {
    if (unfilled.value || unfilled.claim.annotation->key != scraped_port_key) continue;
    std::erase_if(additions_, [&](const Addition& addition) {
      return addition.claim.rule == unfilled.claim.rule &&
             addition.claim.annotation->key.starts_with("prometheus.io/");
    });
  }
}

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

std::string_view AnnotationPlan::value_after(std::string_view key) const {
  for (const Addition& addition : additions_)
    if (addition.claim.annotation->key == key &&
        (!addition.replaced || addition.claim.is_enforced()))
      return addition.value;
  return write_.service().annotations().find(key).value_or("");
}

// Returns whether the patch writes a key that the record lists. Its entry must then be updated,
// whoever owns the record, or the value would not be recognized after a restore from a backup.
bool AnnotationPlan::writes_recorded_key(const Claim& claim) const {
  return claim.is_enforced() && addition_of(claim) != nullptr &&
         write_.service().annotations().contains(added_annotation) &&
         write_.record().has(claim.annotation->key);
}

// Returns whether to record the annotation as the webhook's. It must end up with the value of an
// enforced rule. Also, either no client owns it, or the patch rewrites a key that is recorded.
bool AnnotationPlan::belongs_in_record(const Claim& claim) const {
  const auto& key = claim.annotation->key;
  return claim.is_enforced() && write_.wanted().value_of(claim).value_or("") == value_after(key) &&
         (kube::author_of_annotation(write_.service(), key) == kube::Author::webhook ||
          writes_recorded_key(claim));
}

// Returns whether the patch may touch the record. It always may if it rewrites a recorded key.
bool AnnotationPlan::may_write_record() const {
  if (std::ranges::any_of(additions_, [&](const Addition& addition) {
        return writes_recorded_key(addition.claim);
      }))
    return true;
  const bool owns_record =
      kube::author_of_annotation(write_.service(), added_annotation) == kube::Author::webhook;
  if (!owns_record) return false;
  // A cloud may react to any new annotation of a load balancer, and the record is not worth that.
  if (additions_.empty() && write_.is_live_load_balancer()) return false;
  return std::ranges::any_of(write_.wanted().claims(), &Claim::is_enforced);
}

// Returns the new text of the record, or nullopt if the patch leaves the record alone.
std::optional<std::string> AnnotationPlan::new_record() const {
  const std::vector<Claim>& claims = write_.wanted().claims();
  const auto written_record = write_.service().annotations().find(added_annotation);
  if (!written_record && std::ranges::none_of(claims, needs_record)) return std::nullopt;
  if (!may_write_record()) return std::nullopt;
  AddedAnnotations record = write_.record();
  for (const Claim& claim : claims) {
    const auto& key = claim.annotation->key;
    const bool lacks_entry =
        (needs_record(claim) || record.has(key)) && record.rule_of(key, value_after(key)).empty();
    if (lacks_entry && belongs_in_record(claim)) record.set(claim, value_after(key));
  }
  record.keep_if([&](std::string_view key) { return !value_after(key).empty(); });
  std::string text = record.text();
  const std::size_t bytes = bytes_after_patch() + added_annotation.size() + text.size();
  if (bytes > kube::total_annotation_limit_bytes || text == written_record.value_or(""))
    return std::nullopt;
  return text;
}

void AnnotationPlan::hand_out(Decision& decision) && {
  const kube::StringMap present = write_.service().annotations();
  AnnotationPatch sent(present);
  AnnotationPatch held_back(present);
  if (auto record = new_record()) {
    if (present.contains(added_annotation))
      sent.replace(added_annotation, *std::move(record));
    else
      sent.add(added_annotation, *std::move(record));
  }
  for (Addition& addition : additions_) {
    const Claim& claim = addition.claim;
    decision.rules[claim.hit].would_patch = true;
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
