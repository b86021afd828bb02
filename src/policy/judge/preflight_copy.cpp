// A preflight copy is checked as an update of its original. Rules therefore match the original's
// name, existing errors are tolerated, and the original's removalAnnotation applies. If the
// original cannot be read, the copy is checked as a creation, so existing errors refuse it too.
#include "policy/judge/preflight_copy.hpp"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <vector>

#include "policy/answer/hidden_values.hpp"
#include "policy/judge/config_map.hpp"
#include "policy/judge/files/copies.hpp"
#include "policy/judge/files/readings.hpp"
#include "policy/judge/merged_results.hpp"
#include "policy/judge/review.hpp"
#include "policy/judge/rules_for_both/neighbour_warnings.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/fetched_object.hpp"
#include "tempo_admission/policy/planned_write.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"

namespace tempo_admission::policy {
namespace {

// Checks a request that the creation of a copy stands for. The original's next write is an update,
// so the rules for updates check even a creation. Only the mutating phase yields a patch, which is
// for the original and must not reach a copy.
ReviewResult check_as_original(const Review& copy, const kube::AdmissionRequest& request,
                               TextEffort& effort, kube::Phase phase = kube::Phase::validate) {
  Terms terms = copy.terms;
  terms.is_stored = true;
  const Question question{.request = request,
                          .phase = phase,
                          .now = copy.now,
                          .setup = copy.setup,
                          .terms = terms,
                          .fetched = copy.fetched};
  Review review{question, copy.model};
  review.is_of_copy = true;
  ReviewResult result = check_write(review, effort);
  result.is_of_copy = true;
  result.changes.clear();  // They are recorded when the original is written.
  return result;
}

}  // namespace

bool creates_preflight_copy(const Review& review) {
  return review.request.operation == kube::Operation::create &&
         !original_of(review, review.request.object).empty();
}

bool deletes_preflight_copy(const Review& review) {
  return review.request.operation == kube::Operation::remove &&
         !original_of(review, review.request.old_object).empty();
}

// Before a first install there is no original, and the copy stands for its creation.
ReviewResult check_preflight_copy(const Review& review, TextEffort& effort) {
  const auto creation = for_original(review, kube::Operation::create);
  const FetchedObject original(review.fetched, creation.name);
  if (original.object().present()) {
    auto update = for_original(review, kube::Operation::update);
    update.old_object = original.object();
    ReviewResult result = check_as_original(review, update, effort);
    // Tempo 3 may not load the stored tenants, but the upgrade may convert them after this check.
    std::erase_if(result.findings, [](const Finding& finding) {
      return finding.what.code == code::manifest_would_not_start.code;
    });
    forget_original(review.model, update.name, check_as_original(review, creation, effort), result);
    return result;
  }
  if (!original.is_absent() && is_only_for_comparing(review.request.object)) return {};
  ReviewResult result = check_as_original(review, creation, effort);
  if (!original.is_absent())
    add_object_problem(review, original_not_read(review, original.failure()), result);
  return result;
}

std::optional<ReviewResult> check_planned_write(const Policy& policy, const Question& question,
                                                Effort& budget) {
  const Review review{question, policy.model()};
  if (creates_preflight_copy(review)) return ReviewResult();
  const kube::AdmissionRequest& request = question.request;
  const bool is_update = request.old_object.present();
  TextEffort effort(budget.left());
  ReviewResult result = is_update ? check_as_original(review, request, effort, kube::Phase::mutate)
                                  : check_write(review, effort);
  // A check that ran out of work may report errors that the real write, with its own budget, lacks.
  const bool is_complete = !effort.for_new.is_spent() && !effort.for_stored.is_spent();
  if (is_complete && is_update && std::ranges::any_of(result.findings, denies)) {
    kube::AdmissionRequest creation = request;
    creation.operation = kube::Operation::create;
    creation.old_object = {};
    forget_original(review.model, request.name, check_as_original(review, creation, effort),
                    result);
  }
  if (!is_complete) {
    budget.spend(budget.left() + 1, "checking a release");
    return std::nullopt;
  }
  const std::uint64_t steps_left = std::min(effort.for_new.left(), effort.for_stored.left());
  budget.spend(budget.left() - steps_left + effort.spent_on_neighbours, "checking a release");
  if (request.is_core("Secret")) forget_secret(result);
  replace_advice_to_scan(result);
  result.is_of_copy = true;
  return result;
}

}  // namespace tempo_admission::policy
