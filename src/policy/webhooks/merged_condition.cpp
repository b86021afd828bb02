// Builds one short match condition in CEL that lets through at least what several rules select, and
// tests whether a condition that is registered in the cluster covers a rule.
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
  // Widens this to cover what one rule selects. An object must meet all conditions of the rule, so
  // testing one is enough. The branches try the most distinctive first, starting with the label
  // that names Tempo (`name_requirement`).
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

// Splits at each || outside parentheses. No string in our expressions has an unbalanced one.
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

}  // namespace

MatchCondition merged_condition(const std::vector<RuleNeeds>& rules) {
  CoarseSelection selected;
  DataKeys keys;
  for (const RuleNeeds& needs : rules) {
    selected.add(needs.selection);
    keys.insert(needs.selection.keys.begin(), needs.selection.keys.end());
  }
  std::string expression = joined(selected.alternatives(rules.front().exact.resource), " ||\n");
  if (const auto has_files = key_condition(keys))
    expression = '(' + expression + ") &&\n" + *has_files;
  return {.name = merged_condition_name, .expression = expression};
}

bool merged_condition_sends(std::string_view expression, const RuleNeeds& needs) {
  const std::vector<std::string_view> registered = alternatives_in(expression);
  const auto is_registered = [&](const std::string& needed) {
    return std::ranges::any_of(registered, [&](std::string_view alternative) {
      return includes_expression(alternative, needed);
    });
  };
  CoarseSelection selected;
  selected.add(needs.selection);
  // The registered condition covers the rule if it matches everything, or has the rule's coarse
  // tests. It may also spell out a whole webhook: the narrowest for the rule (`exact`), or the one
  // that serves it (`sent_by`).
  return is_registered("(true)") ||
         std::ranges::all_of(selected.alternatives(needs.exact.resource), is_registered) ||
         is_registered(as_expression(needs.exact)) || is_registered(as_expression(needs.sent_by));
}

}  // namespace tempo_admission::policy
