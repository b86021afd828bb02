#include "policy/load/glob_sets.hpp"
#include "policy/load/rule_readers.hpp"
#include "tempo_admission/base/words.hpp"

#include <algorithm>
#include <map>

namespace tempo_admission::policy {
namespace {

// Returns true if `outer` excludes every port that `inner` requires.
bool ports_exclude(const ServiceRule& outer, const ServiceRule& inner) {
  return !inner.ports.empty() && std::ranges::all_of(inner.ports, [&](const std::string& port) {
    return std::ranges::count(outer.without_ports, port) > 0;
  });
}

// Returns true if `outer` skips every Service with a label that `inner` requires.
bool skips(const ServiceRule& outer, const ServiceRule& inner) {
  for (const LabelGlobs& skipped : outer.filter.skip_when_label)
    for (const auto& wanted : inner.filter.selector.requirements)
      if (wanted.key == skipped.key && wanted.op == kube::SelectorOperator::in &&
          !skipped.values.empty() && includes(skipped.values, wanted.values))
        return true;
  return false;
}

// Only a ClusterIP can be headless.
bool excludes(const ServiceRule& outer, const ServiceRule& inner) {
  const bool takes_headless = outer.is_headless != false && may_overlap(outer.types, {"ClusterIP"});
  return (inner.is_headless == true && !takes_headless) || ports_exclude(outer, inner) ||
         skips(outer, inner);
}

bool can_meet(const ObjectFilter& a, const ObjectFilter& b) {
  const bool is_for_other_chart = a.chart && b.chart && a.chart->chart != b.chart->chart;
  return (a.operations & b.operations).any() && may_overlap(a.namespaces, b.namespaces) &&
         may_overlap(a.names, b.names) && !is_for_other_chart &&
         kube::can_both_match(a.selector, b.selector);
}

bool can_meet(const ServiceRule& a, const ServiceRule& b) {
  return can_meet(a.filter, b.filter) && may_overlap(a.types, b.types) && !excludes(a, b) &&
         !excludes(b, a);
}

std::optional<std::string_view> literal_of(const AnnotationRule& annotation) {
  const auto* value = std::get_if<ValueTemplate>(&annotation.value);
  return value ? value->literal() : std::nullopt;
}

struct GivenValue {
  const ServiceRule* rule;
  std::string_view value;
};

// Only the first conflict of an annotation is reported, so the warnings grow as the policy does.
void warn_of_first_conflict(const std::string& key, const GivenValue& own,
                            const std::vector<GivenValue>& earlier, const Location& location) {
  const auto winner = std::ranges::find_if(earlier, [&](const GivenValue& other) {
    const bool gives_way = own.rule->is_exact && !other.rule->is_exact;
    return other.value != own.value && !gives_way && can_meet(*other.rule, *own.rule);
  });
  if (winner == earlier.end()) return;
  location.warning(code::policy_conflict,
                   "rules '" + winner->rule->name + "' and '" + own.rule->name +
                       "' can both match and set " + key + " to " + in_quotes(winner->value, '"') +
                       " and " + in_quotes(own.value, '"') + "; the first one wins",
                   "narrow one of the selectors");
}

}  // namespace

void warn_of_conflicts(const Model& model, const std::vector<Location>& locations) {
  std::map<std::string_view, std::vector<GivenValue>> given;  // by key
  for (std::size_t i = 0; i < model.services.size(); ++i) {
    const ServiceRule& rule = model.services[i];
    for (const AnnotationRule& annotation : rule.annotations) {
      const auto value = literal_of(annotation);
      if (!value || rule.mode == Mode::off) continue;
      warn_of_first_conflict(annotation.key, {&rule, *value}, given[annotation.key], locations[i]);
      given[annotation.key].push_back({&rule, *value});
    }
  }
}

}  // namespace tempo_admission::policy
