// The policy's rules for one resource may have several validating webhooks, but they share one
// mutating webhook. This file builds the mutating webhook's match condition in CEL. The condition
// "sends" an object to the webhook by being true for it. It must send every object that a rule
// selects, and may send more so that it stays short.
//
// The policy can change after the webhook was registered in the cluster. So this file also tests
// whether a registered condition still sends every object that a rule selects.
#include "policy/webhooks/merged_condition.hpp"

#include <algorithm>
#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "policy/model/object_filter.hpp"
#include "policy/webhooks/key_condition.hpp"
#include "policy/webhooks/rule_needs.hpp"
#include "policy/webhooks/selection.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/kube/label_selector.hpp"
#include "tempo_admission/policy/webhooks.hpp"

namespace tempo_admission::policy {
namespace {

// Selects the objects that match any of its globs for labels, names or namespaces.
class ApproximateObjectSelection {
 public:
  // Adds the objects that one rule selects, and possibly more. To keep the condition short, only
  // one of the rule's requirements is tested, which all its objects meet. The branches try the most
  // distinctive requirement first.
  void add(const Selection& selection) {
    const auto required_label = std::ranges::find_if(selection.labels, [](const auto& requirement) {
      return requirement.op == kube::SelectorOperator::in ||
             requirement.op == kube::SelectorOperator::exists;
    });
    if (selection.name_requirement) {
      // The rule is for Tempo's objects. Such an object either has the label
      // app.kubernetes.io/name=tempo, or comes from one of Tempo's Helm charts.
      add_label(*selection.name_requirement);
      for (const auto& tempo_chart : selection.tempo_charts) add_chart(tempo_chart.chart);
    } else if (!selection.chart.empty()) {
      // The rule is only for the objects of one Helm chart, which the policy specifies.
      add_chart(selection.chart);
    } else if (required_label != selection.labels.end()) {
      add_label(*required_label);
    } else if (!selection.names.empty()) {
      names_.insert(selection.names.begin(), selection.names.end());
    } else if (!selection.namespaces.empty()) {
      namespaces_.insert(selection.namespaces.begin(), selection.namespaces.end());
    } else {
      is_everything_ = true;
    }
  }

  // Returns parenthesized CEL expressions. Every selected object satisfies at least one of them.
  [[nodiscard]] std::vector<std::string> alternatives(std::string_view resource) const {
    if (is_everything_) return {"(true)"};
    const auto to_globs = [](const GlobSet& globs) { return Globs(globs.begin(), globs.end()); };
    std::vector<std::string> expressions;
    const auto append = [&](const std::string& test) { expressions.push_back('(' + test + ')'); };
    for (const auto& [key, globs] : labels_) append(label_test(key, to_globs(globs)));
    if (!names_.empty()) append(name_condition(resource, to_globs(names_)).expression);
    if (!namespaces_.empty()) append(namespace_condition(to_globs(namespaces_)).expression);
    return expressions;
  }

 private:
  using GlobSet = std::set<std::string>;

  void add_label(const kube::SelectorRequirement& requirement) {
    labels_[requirement.key].insert(requirement.values.begin(), requirement.values.end());
    if (requirement.op == kube::SelectorOperator::exists) labels_[requirement.key].insert("*");
  }
  // Helm labels an object with helm.sh/chart=NAME-VERSION. The glob accepts every version.
  void add_chart(const std::string& chart) {
    labels_[std::string(helm_chart_label)].insert(chart + "-*");
  }

  std::map<std::string, GlobSet> labels_;
  GlobSet names_;
  GlobSet namespaces_;
  bool is_everything_ = false;
};

// Splits at each || outside parentheses. No string in our expressions has an unbalanced
// parenthesis.
std::vector<std::string_view> split_at_top_level_or(std::string_view expression) {
  std::vector<std::string_view> alternatives;
  std::size_t start = 0;
  int depth = 0;
  for (std::size_t i = 0; i < expression.size(); ++i) {
    if (expression[i] == '(') ++depth;
    if (expression[i] == ')') --depth;
    if (depth != 0 || !expression.substr(i).starts_with("||")) continue;
    alternatives.push_back(expression.substr(start, i - start));
    start = ++i + 1;
  }
  alternatives.push_back(expression.substr(start));
  return alternatives;
}

// Returns a name such as "services". A RuleNeeds describes the objects that one rule selects, and
// its member `exact` is a validating webhook for just those objects.
std::string_view resource_selected_by(const RuleNeeds& rule) {
  return rule.exact.resource;
}

}  // namespace

// Returns "(a) || (b)" for Services. Rules for ConfigMaps also list the data keys of their files,
// and get "((a) || (b)) && <has one of the keys>". All rules must be about the same resource.
MatchCondition merged_condition(const std::vector<RuleNeeds>& rules) {
  ApproximateObjectSelection selected;
  DataKeys keys;
  for (const RuleNeeds& rule : rules) {
    selected.add(rule.selection);
    keys.insert(rule.selection.keys.begin(), rule.selection.keys.end());
  }
  std::string expression =
      joined(selected.alternatives(resource_selected_by(rules.front())), " ||\n");
  if (const auto has_any_key = key_condition(keys))
    expression = '(' + expression + ") &&\n" + *has_any_key;
  return {.name = merged_condition_name, .expression = expression};
}

// Returns whether the condition in the cluster sends every object that the rule selects.
//
// The rule must be for Services, so the condition has the form "(a) || (b)". A Service gets its
// annotations only from the mutating webhook. ConfigMaps need no such test, because a validating
// webhook checks them as well.
bool merged_condition_sends(std::string_view registered_expression, const RuleNeeds& rule) {
  const std::vector<std::string_view> registered = split_at_top_level_or(registered_expression);
  // The needed test is covered if one alternative of the registered condition is the same test,
  // with the same or more globs.
  const auto is_registered = [&](const std::string& needed) {
    return std::ranges::any_of(registered, [&](std::string_view alternative) {
      return includes_expression(alternative, needed);
    });
  };
  if (is_registered("(true)")) return true;

  ApproximateObjectSelection selected;
  selected.add(rule.selection);
  return std::ranges::all_of(selected.alternatives(resource_selected_by(rule)), is_registered);
}

}  // namespace tempo_admission::policy
