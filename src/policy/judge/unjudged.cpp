#include "policy/judge/unjudged.hpp"

#include <optional>
#include <string>
#include <string_view>

#include "policy/judge/readings.hpp"
#include "policy/judge/review.hpp"
#include "policy/judge/text_kinds.hpp"
#include "policy/judge/unlabelled.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/label_selector.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::policy {
namespace {

std::string need_of(const kube::SelectorRequirement& wanted) {
  switch (wanted.op) {
    case kube::SelectorOperator::in:
      return "needs the label " + wanted.key + ": " + joined(wanted.values, " or ");
    case kube::SelectorOperator::not_in:
      return "is not for the label " + wanted.key + ": " + joined(wanted.values, " or ");
    case kube::SelectorOperator::exists:
      return "needs the label " + wanted.key;
    case kube::SelectorOperator::does_not_exist:
      break;
  }
  return "is not for the label " + wanted.key;
}

// The rest of a sentence about the rule; empty if nothing keeps it from the object.
std::string obstacle(const Review& review, const TextRule& rule) {
  const kube::AdmissionRequest& request = review.request;
  const ObjectFilter& filter = rule.filter;
  if (request.is_core("Secret") && kind_of(rule.format).secrets_webhook.name == nullptr)
    return "is for ConfigMaps, and this is a Secret";
  if (rule.mode == Mode::off) return "is off";
  if (!review.is_covered_by(filter)) return "is not for this operation";
  return missed_condition(filter, request);
}

}  // namespace

std::string missed_condition(const ObjectFilter& filter, const kube::AdmissionRequest& request) {
  switch (mismatch(filter, request.object, request)) {
    case Mismatch::none:
      return {};
    case Mismatch::labels:
      return need_of(*unmet_requirement(filter, request.object.labels()));
    case Mismatch::namespace_name:
      return "is for other namespaces";
    case Mismatch::name:
      return "is for other names";
    case Mismatch::chart:
      return "is for other charts, or other versions of this one";
    case Mismatch::skipped:
      break;
  }
  return "skips it because of one of its labels (skipWhenLabel)";
}

std::optional<std::string> why_not_selected(const Review& review, const TextRule& rule) {
  const std::string reason = obstacle(review, rule);
  if (reason.empty()) return std::nullopt;
  return "rule '" + rule.name + "' " + reason;
}

std::optional<std::string> why_unjudged(const Review& review, std::string_view key) {
  if (is_exempt(review.model.exempt, review.request))
    return "the policy exempts this namespace or user";
  Effort effort(review.model.text_steps);
  Readings readings(review, review.request.object, effort);
  std::optional<std::string> first;
  for (const TextRule& rule : review.rules) {
    if (!is_one_of(key, rule.keys)) continue;
    const auto why = why_not_selected(review, rule);
    const bool is_on = rule.mode != Mode::off && review.is_covered_by(rule.filter);
    if (!why || (is_on && is_unlabelled_under(review.model, rule, review.request, readings)))
      return std::nullopt;
    if (!first) first = why;
  }
  return first.value_or("no rule covers this key");
}

}  // namespace tempo_admission::policy
