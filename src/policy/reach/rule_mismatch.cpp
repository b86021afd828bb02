#include "policy/reach/rule_mismatch.hpp"

#include <algorithm>
#include <cstddef>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "policy/judge/files/config_map_text.hpp"
#include "policy/judge/files/not_judged.hpp"
#include "policy/load/refusals.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/service_rule.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/base/nearest_name.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/label_selector.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::policy {
namespace {

// Returns the actual name that the user probably intended, or nullopt. That is a name with a
// similar spelling, or a longer or shorter form, as with "prod" and "production".
std::optional<std::string_view> guess_intended_name(
    std::string_view expected_name, const std::vector<std::string_view>& actual_names) {
  constexpr std::size_t min_shared_bytes = 4;
  if (const auto close_match = nearest_name(expected_name, actual_names)) return close_match;
  for (const std::string_view name : actual_names)
    if (std::min(name.size(), expected_name.size()) >= min_shared_bytes &&
        (name.starts_with(expected_name) || expected_name.starts_with(name)))
      return name;
  return std::nullopt;
}

RuleMismatch describe_label_mismatch(const ObjectFilter& filter,
                                     const kube::AdmissionRequest& request) {
  const kube::StringMap& labels = request.object.labels();
  const kube::SelectorRequirement* unmet = unmet_requirement(filter, labels);
  RuleMismatch miss{
      .condition = TestedCondition::label,
      .explanation = missed_condition(filter, request),
      .matched_label_count = static_cast<std::size_t>(unmet - filter.selector.requirements.data())};
  if (unmet->op != kube::SelectorOperator::in) return miss;
  miss.expected_names = unmet->values;
  if (const auto value = labels.find(unmet->key))
    miss.actual_names = {share_names({std::string(*value)})};
  return miss;
}

std::optional<RuleMismatch> explain_filter_mismatch(const ObjectFilter& filter,
                                                    const kube::AdmissionRequest& request) {
  switch (mismatch(filter, request.object, request)) {
    case Mismatch::none:
      break;
    case Mismatch::chart:
      return RuleMismatch{TestedCondition::chart, missed_condition(filter, request)};
    case Mismatch::labels:
      return describe_label_mismatch(filter, request);
    case Mismatch::namespace_name:
      return describe_name_mismatch(TestedCondition::namespace_name, "namespace", filter.namespaces,
                                    share_names({std::string(request.namespace_name)}));
    case Mismatch::name:
      return describe_name_mismatch(TestedCondition::name, "name", filter.names,
                                    share_names({std::string(request.object.name())}));
    case Mismatch::skipped:
      return RuleMismatch{TestedCondition::skipped_label, "skips what it selects (skipWhenLabel)"};
  }
  return std::nullopt;
}

// Reports a missing port only if it is the only unmet condition, because it comes with a suggestion
// for a similar port name.
std::optional<RuleMismatch> explain_spec_mismatch(const ServiceRule& rule,
                                                  const kube::Object& service) {
  const auto unmet_conditions = find_unmet_spec_conditions(rule, service);
  if (unmet_conditions.empty()) return std::nullopt;
  for (const UnmetSpecCondition& unmet : unmet_conditions)
    if (unmet.kind != UnmetSpecCondition::Kind::ports)
      return RuleMismatch{TestedCondition::content, unmet.description};
  std::set<std::string> ports;
  for (const kube::ServicePort& port : service.service_ports()) ports.emplace(port.name);
  return RuleMismatch{TestedCondition::content,
                      unmet_conditions.front().description,
                      rule.ports.names,
                      {share_names(std::move(ports))}};
}

}  // namespace

SharedNames share_names(std::set<std::string> names) {
  return std::make_shared<const std::set<std::string>>(std::move(names));
}

std::optional<std::string_view> RuleMismatch::find_similar_name() const {
  std::set<std::string_view> sorted;
  for (const SharedNames& of_object : actual_names)
    sorted.insert(of_object->begin(), of_object->end());
  const std::vector<std::string_view> names(sorted.begin(), sorted.end());
  for (const std::string& name : expected_names)
    if (const auto suggestion = guess_intended_name(name, names); suggestion && suggestion != name)
      return suggestion;
  return std::nullopt;
}

std::string RuleMismatch::format_message() const {
  const auto suggestion = find_similar_name();
  return suggestion ? explanation + "; did you mean " + in_quotes(*suggestion) + '?' : explanation;
}

RuleMismatch describe_name_mismatch(TestedCondition condition, const std::string& noun,
                                    const Globs& expected_names, SharedNames actual_names) {
  return {.condition = condition,
          .explanation = "is only for the " + noun + (expected_names.size() == 1 ? " " : "s ") +
                         first_few(expected_names, max_listed_names),
          .expected_names = expected_names,
          .actual_names = {std::move(actual_names)}};
}

std::optional<RuleMismatch> explain_rule_mismatch(const ServiceRule& rule,
                                                  const kube::AdmissionRequest& request) {
  if (auto miss = explain_filter_mismatch(rule.filter, request)) return miss;
  if (auto miss = explain_spec_mismatch(rule, request.object)) return miss;
  if (!has_any(rule.skip_when_annotation, request.object.annotations())) return std::nullopt;
  return RuleMismatch{TestedCondition::exemption, "skips what it selects (skipWhenAnnotation)"};
}

std::optional<RuleMismatch> explain_rule_mismatch(const TextRule& rule,
                                                  const kube::AdmissionRequest& request) {
  if (auto miss = explain_filter_mismatch(rule.filter, request)) return miss;
  if (std::ranges::any_of(rule.keys,
                          [&](const std::string& key) { return holds_key(request.object, key); }))
    return std::nullopt;
  std::set<std::string> keys;
  for (const auto& [key, value] : request.object.data().entries()) keys.emplace(key);
  return describe_name_mismatch(TestedCondition::content, "key", rule.keys,
                                share_names(std::move(keys)));
}

void keep_closest_mismatch(const RuleMismatch& miss, std::optional<RuleMismatch>& closest) {
  if (!closest || std::tie(miss.condition, miss.matched_label_count) >
                      std::tie(closest->condition, closest->matched_label_count))
    closest = miss;
  else if (miss.condition == closest->condition && miss.expected_names == closest->expected_names)
    closest->actual_names.insert(closest->actual_names.end(), miss.actual_names.begin(),
                                 miss.actual_names.end());
}

}  // namespace tempo_admission::policy
