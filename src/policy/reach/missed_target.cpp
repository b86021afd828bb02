#include "policy/reach/missed_target.hpp"

#include <algorithm>
#include <cstddef>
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

// A name is often misspelt, and as often too long or too short, like prod and production.
std::optional<std::string_view> name_meant_by(std::string_view wanted,
                                              const std::vector<std::string_view>& found) {
  constexpr std::size_t min_shared_bytes = 4;
  if (const auto near = nearest_name(wanted, found)) return near;
  for (const std::string_view name : found)
    if (std::min(name.size(), wanted.size()) >= min_shared_bytes &&
        (name.starts_with(wanted) || wanted.starts_with(name)))
      return name;
  return std::nullopt;
}

MissedTarget missed_label(const ObjectFilter& filter, const kube::AdmissionRequest& request) {
  const kube::StringMap& labels = request.object.labels();
  const kube::SelectorRequirement* unmet = unmet_requirement(filter, labels);
  MissedTarget miss{
      .condition = TestedCondition::label,
      .words = missed_condition(filter, request),
      .matched_label_count = static_cast<std::size_t>(unmet - filter.selector.requirements.data())};
  if (unmet->op != kube::SelectorOperator::in) return miss;
  miss.wanted = unmet->values;
  if (const auto value = labels.find(unmet->key)) miss.found.emplace(*value);
  return miss;
}

std::optional<MissedTarget> missed_by_filter(const ObjectFilter& filter,
                                             const kube::AdmissionRequest& request) {
  switch (mismatch(filter, request.object, request)) {
    case Mismatch::none:
      break;
    case Mismatch::chart:
      return MissedTarget{TestedCondition::chart, missed_condition(filter, request)};
    case Mismatch::labels:
      return missed_label(filter, request);
    case Mismatch::namespace_name:
      return make_name_miss(TestedCondition::namespace_name, "namespace", filter.namespaces,
                            {std::string(request.namespace_name)});
    case Mismatch::name:
      return make_name_miss(TestedCondition::name, "name", filter.names,
                            {std::string(request.object.name())});
    case Mismatch::skipped:
      return MissedTarget{TestedCondition::skipped_label, "skips what it selects (skipWhenLabel)"};
  }
  return std::nullopt;
}

}  // namespace

std::optional<std::string_view> MissedTarget::similar_name() const {
  const std::vector<std::string_view> names(found.begin(), found.end());
  for (const std::string& name : wanted)
    if (const auto meant = name_meant_by(name, names); meant && meant != name) return meant;
  return std::nullopt;
}

std::string MissedTarget::text() const {
  const auto meant = similar_name();
  return meant ? words + "; did you mean " + in_quotes(*meant) + '?' : words;
}

MissedTarget make_name_miss(TestedCondition condition, const std::string& noun, const Globs& wanted,
                            std::set<std::string> found) {
  return {.condition = condition,
          .words = "is only for the " + noun + (wanted.size() == 1 ? " " : "s ") +
                   first_few(wanted, max_listed_names),
          .wanted = wanted,
          .found = std::move(found)};
}

std::optional<MissedTarget> explain_miss(const ServiceRule& rule,
                                         const kube::AdmissionRequest& request) {
  if (auto miss = missed_by_filter(rule.filter, request)) return miss;
  if (!takes_type(rule, request.object))
    return MissedTarget{TestedCondition::content, type_wanted_by(rule)};
  const std::vector<kube::ServicePort> ports = request.object.service_ports();
  if (rule.without_ports.first_in(ports) != nullptr)
    return MissedTarget{TestedCondition::content,
                        "is not for a Service with a port " + rule.without_ports.words()};
  if (!takes_ports(rule, ports)) {
    MissedTarget miss{TestedCondition::content, "needs a TCP port " + rule.ports.words(),
                      rule.ports.names};
    for (const kube::ServicePort& port : ports) miss.found.emplace(port.name);
    return miss;
  }
  if (!has_any(rule.skip_when_annotation, request.object.annotations())) return std::nullopt;
  return MissedTarget{TestedCondition::exemption, "skips what it selects (skipWhenAnnotation)"};
}

std::optional<MissedTarget> explain_miss(const TextRule& rule,
                                         const kube::AdmissionRequest& request) {
  if (auto miss = missed_by_filter(rule.filter, request)) return miss;
  if (std::ranges::any_of(rule.keys,
                          [&](const std::string& key) { return holds_key(request.object, key); }))
    return std::nullopt;
  std::set<std::string> keys;
  for (const auto& [key, value] : request.object.data().entries()) keys.emplace(key);
  return make_name_miss(TestedCondition::content, "key", rule.keys, std::move(keys));
}

void keep_closest_miss(const MissedTarget& miss, std::optional<MissedTarget>& nearest) {
  if (!nearest || std::tie(miss.condition, miss.matched_label_count) >
                      std::tie(nearest->condition, nearest->matched_label_count))
    nearest = miss;
  else if (miss.condition == nearest->condition && miss.wanted == nearest->wanted)
    nearest->found.insert(miss.found.begin(), miss.found.end());
}

}  // namespace tempo_admission::policy
