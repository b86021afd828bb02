// One mutating webhook serves all of the policy's rules for a resource. This file builds its match
// condition in CEL, which "sends" an object to the webhook by being true for it. The condition must
// send all that the rules select, and may send more so that it stays short.
//
// The policy can change after the webhook was registered in the cluster. So this file also tests
// whether a registered condition sends all that a rule selects.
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
class CoarseSelection {
 public:
  // Widens this to include what one rule selects. An object must meet all requirements of the rule,
  // so testing one is enough. The branches try the most distinctive first. That is the label which
  // names Tempo (`name_requirement`), for which coming from one of Tempo's charts can stand in.
  void add(const Selection& selection) {
    const auto label = std::ranges::find_if(selection.labels, [](const auto& requirement) {
      return requirement.op == kube::SelectorOperator::in ||
             requirement.op == kube::SelectorOperator::exists;
    });
    if (selection.name_requirement) {
      add_label(*selection.name_requirement);
      for (const auto& range : selection.tempo_charts) add_chart(range.chart);
    } else if (!selection.chart.empty()) {
      add_chart(selection.chart);
    } else if (label != selection.labels.end()) {
      add_label(*label);
    } else if (!selection.names.empty()) {
      names_.insert(selection.names.begin(), selection.names.end());
    } else if (!selection.namespaces.empty()) {
      namespaces_.insert(selection.namespaces.begin(), selection.namespaces.end());
    } else {
      is_everything_ = true;
    }
  }

  // Returns expressions in parentheses, of which a selected object meets at least one.
  [[nodiscard]] std::vector<std::string> alternatives(std::string_view resource) const {
    if (is_everything_) return {"(true)"};
    const auto listed = [](const GlobSet& globs) { return Globs(globs.begin(), globs.end()); };
    std::vector<std::string> expressions;
    const auto append = [&](const std::string& test) { expressions.push_back('(' + test + ')'); };
    for (const auto& [key, globs] : labels_) append(label_test(key, listed(globs)));
    if (!names_.empty()) append(name_condition(resource, listed(names_)).expression);
    if (!namespaces_.empty()) append(namespace_condition(listed(namespaces_)).expression);
    return expressions;
  }

 private:
  using GlobSet = std::set<std::string>;

  void add_label(const kube::SelectorRequirement& requirement) {
    labels_[requirement.key].insert(requirement.values.begin(), requirement.values.end());
    if (requirement.op == kube::SelectorOperator::exists) labels_[requirement.key].insert("*");
  }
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
std::vector<std::string_view> alternatives_in(std::string_view expression) {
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

// Returns a name such as "services". RuleNeeds describes the objects that one rule needs to be
// sent: as a `selection`, and as a webhook (`exact`) that would send those objects and little else.
std::string_view resource_selected_by(const RuleNeeds& rule) {
  return rule.exact.resource;
}

}  // namespace

// Returns "(a) || (b)" for Services. Rules for ConfigMaps name the data keys of their files, and
// get "((a) || (b)) && <has one of the keys>". All rules must be about the same resource.
MatchCondition merged_condition(const std::vector<RuleNeeds>& rules) {
  CoarseSelection selected;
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

// Returns whether the registered `expression` sends all that one rule selects. Only rules for
// Services depend on the mutating webhook, so only the form "(a) || (b)" has to be understood.
bool merged_condition_sends(std::string_view expression, const RuleNeeds& needs) {
  const std::vector<std::string_view> registered = alternatives_in(expression);
  // A registered alternative includes the needed one if it is the same test, perhaps for more
  // globs.
  const auto is_registered = [&](const std::string& needed) {
    return std::ranges::any_of(registered, [&](std::string_view alternative) {
      return includes_expression(alternative, needed);
    });
  };
  if (is_registered("(true)")) return true;

  CoarseSelection selected;
  selected.add(needs.selection);
  if (std::ranges::all_of(selected.alternatives(resource_selected_by(needs)), is_registered))
    return true;

  // An earlier release of this program may have registered the condition. Each alternative is then
  // a translation into CEL of all selectors and conditions of one validating webhook. That webhook
  // may be for this rule alone, or be a wider one that the rule shares with others.
  const Webhook& for_rule_alone = needs.exact;
  const Webhook& possibly_shared = needs.sent_by;
  return is_registered(as_expression(for_rule_alone)) ||
         is_registered(as_expression(possibly_shared));
}

}  // namespace tempo_admission::policy
