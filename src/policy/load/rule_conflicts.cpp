#include "policy/load/narrower_rule.hpp"
#include "policy/load/rule_readers.hpp"
#include "policy/model/glob_sets.hpp"
#include "tempo_admission/base/words.hpp"

#include <algorithm>
#include <map>

namespace tempo_admission::policy {
namespace {

// Returns true if `outer` excludes every port that `inner` requires.
bool ports_exclude(const ServiceRule& outer, const ServiceRule& inner) {
  return !inner.ports.empty() && inner.ports.is_subset_of(outer.without_ports);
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
  return may_overlap(a.namespaces, b.namespaces) && may_overlap(a.names, b.names) &&
         !is_for_other_chart && kube::can_both_match(a.selector, b.selector);
}

bool can_meet(const ServiceRule& a, const ServiceRule& b) {
  const bool share_a_write = a.is_exact || (a.filter.operations & b.filter.operations).any();
  return share_a_write && can_meet(a.filter, b.filter) && may_overlap(a.types, b.types) &&
         !excludes(a, b) && !excludes(b, a);
}

std::string source_of(const AnnotationRule& annotation) {
  const auto* value = std::get_if<ValueTemplate>(&annotation.value);
  if (value == nullptr) return "the file " + std::get<InjectedValue>(annotation.value).file;
  const auto literal = value->literal();
  return literal ? in_quotes(*literal, '"') : "a template";
}

struct GivenValue {
  const ServiceRule* rule;
  const AnnotationRule* annotation;
};

bool outranks(const ServiceRule& own, const ServiceRule& earlier) {
  return (own.is_exact && !earlier.is_exact) ||
         (own.mode == Mode::enforce && earlier.mode != Mode::enforce);
}

// Templates and files may give equal values, so they count only where the loser insists on its own.
bool loses_to(const GivenValue& own, const GivenValue& earlier) {
  if (outranks(*own.rule, *earlier.rule)) return false;
  const auto* a = std::get_if<ValueTemplate>(&own.annotation->value);
  const auto* b = std::get_if<ValueTemplate>(&earlier.annotation->value);
  const bool are_literal = a != nullptr && b != nullptr && a->literal() && b->literal();
  const bool differ = a != nullptr && b != nullptr
                          ? a->pieces != b->pieces
                          : source_of(*own.annotation) != source_of(*earlier.annotation);
  if (!differ || !can_meet(*earlier.rule, *own.rule)) return false;
  // A fallback is meant to lose to the special case before it.
  const bool is_fallback =
      own.rule->name == fallback_service_rule || is_strictly_narrower(*earlier.rule, *own.rule);
  return own.rule->is_exact || (are_literal && !is_fallback);
}

// Inherited rules always come first, so no rule can be moved before one.
std::string advice_on_conflict(const ServiceRule& loser, const ServiceRule& winner) {
  const bool wins_by_order =
      !winner.is_exact && !outranks(winner, loser) &&
      std::ranges::count(built_in_model().services, winner.name, &Rule::name) == 0;
  if (!wins_by_order || !is_strictly_narrower(loser, winner)) return "narrow one of the selectors";
  return "move " + in_quotes(loser.name) + " before " + in_quotes(winner.name);
}

// Only the first conflict of an annotation is reported, so the warnings grow as the policy does.
void warn_of_first_conflict(const GivenValue& own, const std::vector<GivenValue>& earlier,
                            const Location& location) {
  const auto winner =
      std::ranges::find_if(earlier, [&](const GivenValue& other) { return loses_to(own, other); });
  if (winner == earlier.end()) return;
  location.warning(code::policy_conflict,
                   "rules '" + winner->rule->name + "' and '" + own.rule->name +
                       "' can both match and set " + own.annotation->key + " to " +
                       source_of(*winner->annotation) + " and " + source_of(*own.annotation) +
                       "; the first one wins",
                   advice_on_conflict(*own.rule, *winner->rule));
}

// Empty if the filter can select something.
std::string why_idle(const Model& model, const ObjectFilter& filter) {
  if (!kube::can_both_match(filter.selector, filter.selector))
    return "the requirements of its selector rule each other out";
  const Globs& exempt = model.exempt.namespaces;
  if (!filter.namespaces.empty() && !exempt.empty() && includes(exempt, filter.namespaces))
    return "its namespaces are exempt";
  if (!covers(filter, kube::Operation::create) && !covers(filter, kube::Operation::update))
    return "its operations have neither CREATE nor UPDATE";
  return {};
}

void warn_of_idle_rule(const Rule& rule, const std::string& why, const Location& location) {
  if (why.empty() || rule.mode == Mode::off) return;
  location.warning(code::policy_no_effect,
                   "rule '" + rule.name + "' checks nothing, because " + why,
                   "correct that, or remove the rule");
}

}  // namespace

void warn_if_idle(const Model& model, const ServiceRule& rule, const Location& location) {
  warn_of_idle_rule(rule,
                    excludes(rule, rule)
                        ? "withoutPorts, skipWhenLabel or headless leaves out all that it selects"
                        : why_idle(model, rule.filter),
                    location);
}

// A rule that only guards deletions needs no other operation.
void warn_if_idle(const Model& model, const TextRule& rule, const Location& location) {
  ObjectFilter filter = rule.filter;
  if (judges_deletion(rule) && rule.limits.empty())
    filter.operations.set(static_cast<std::size_t>(kube::Operation::update));
  warn_of_idle_rule(rule, why_idle(model, filter), location);
}

void warn_of_conflicts(const Model& model, const std::vector<Location>& locations) {
  std::map<std::string_view, std::vector<GivenValue>> given;  // by key
  for (std::size_t i = 0; i < model.services.size(); ++i) {
    const ServiceRule& rule = model.services[i];
    for (const AnnotationRule& annotation : rule.annotations) {
      if (rule.mode == Mode::off) continue;
      warn_of_first_conflict({&rule, &annotation}, given[annotation.key], locations[i]);
      given[annotation.key].push_back({&rule, &annotation});
    }
  }
}

}  // namespace tempo_admission::policy
