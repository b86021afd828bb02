// Each rule of the policy has a filter, which selects the objects that the rule applies to. This
// file builds a webhook that makes the API server send those objects and little else. It takes two
// steps: narrowed() copies the conditions that the API server can test into a Selection, and
// webhook_for() turns the Selection into selectors and match conditions.
#include "policy/webhooks/selection.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "policy/model/model.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/webhooks/key_condition.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/kube/chart_range.hpp"
#include "tempo_admission/kube/label_selector.hpp"
#include "tempo_admission/policy/webhooks.hpp"

namespace tempo_admission::policy {
namespace {

using kube::SelectorOperator;
using kube::SelectorRequirement;

// Returns whether the glob is the literal name of a namespace, unlike "team-*".
bool is_literal_namespace_name(const std::string& glob) {
  return glob.size() <= 63 && has_dns_label_form(glob);
}

std::vector<std::string> sorted_without_duplicates(const std::vector<std::string>& values) {
  const std::set<std::string> distinct(values.begin(), values.end());
  return {distinct.begin(), distinct.end()};
}

// Returns an empty list, which restricts nothing, if one of the globs is "*".
Globs empty_if_match_all(const Globs& globs) {
  return is_one_of("*", globs) ? Globs() : globs;
}

// Returns the filter's label requirements, plus a NotIn for the label values that make the rule
// skip an object. A selector cannot express globs, so only literal values are excluded here.
std::vector<SelectorRequirement> build_label_requirements(const ObjectFilter& filter) {
  std::vector<SelectorRequirement> requirements = filter.selector.requirements;
  for (const auto& [key, globs] : filter.skip_when_label) {
    SelectorRequirement not_skipped{.key = key, .op = SelectorOperator::not_in, .values = {}};
    for (const std::string& glob : globs)
      if (kube::check_label_value(glob)) not_skipped.values.push_back(glob);
    if (!not_skipped.values.empty()) requirements.push_back(std::move(not_skipped));
  }
  return requirements;
}

// Restricts the webhook to these namespaces: by a selector if all are literal names, and by a match
// condition otherwise. `model` is the loaded policy, which can exempt namespaces from all rules.
void restrict_to_namespaces(const Model& model, const Globs& namespace_globs, Webhook& webhook) {
  if (namespace_globs.empty()) return;
  if (!are_literal_namespace_names(namespace_globs)) {
    webhook.conditions.push_back(namespace_condition(namespace_globs));
    return;
  }
  std::vector<std::string> names = sorted_without_duplicates(namespace_globs);
  std::erase_if(names, [&](const auto& name) { return is_one_of(name, model.exempt.namespaces); });
  // If all the namespaces are exempt, the webhook has nothing to send.
  if (names.empty()) webhook.operations.reset();
  webhook.namespaces.requirements = {
      {.key = namespace_name_label, .op = SelectorOperator::in, .values = std::move(names)}};
}

}  // namespace

// Returns, for example, "team In a,b".
std::string requirement_text(const SelectorRequirement& requirement) {
  return requirement.key + ' ' + std::string(operator_name(requirement.op)) + ' ' +
         joined(requirement.values, ",");
}

// Sorts the requirements and their values, and removes duplicates, so that equal selectors are
// written alike. This program's Helm chart must build the same webhooks, and sorts in the same way.
std::vector<SelectorRequirement> sorted_requirements(
    std::vector<SelectorRequirement> requirements) {
  std::map<std::string, SelectorRequirement> by_text;
  for (SelectorRequirement& requirement : requirements) {
    requirement.values = sorted_without_duplicates(requirement.values);
    by_text.emplace(requirement_text(requirement), requirement);
  }
  requirements.clear();
  for (auto& [text, requirement] : by_text) requirements.push_back(std::move(requirement));
  return requirements;
}

Selection narrowed(Selection selection, const ObjectFilter& filter) {
  selection.labels = sorted_requirements(build_label_requirements(filter));
  selection.namespaces = empty_if_match_all(filter.namespaces);
  selection.names = empty_if_match_all(filter.names);
  // A rule can be restricted to some versions of a chart, but a webhook tests only the chart's
  // name.
  if (filter.chart) selection.chart = filter.chart->chart;

  // A rule for Tempo's objects requires the "name label", app.kubernetes.io/name=tempo. An object
  // from one of Tempo's own charts is selected even without that label. Such objects need a second
  // webhook, so the selection remembers the label's requirement and Tempo's charts.
  if (filter.asks_for_tempo) {
    // The requirement for app.kubernetes.io/name is the filter's last. Sort its values, so that it
    // compares equal to its copy in `labels`.
    const SelectorRequirement& name_requirement = filter.selector.requirements.back();
    selection.name_requirement = sorted_requirements({name_requirement}).front();
  }
  selection.tempo_charts = filter.tempo_charts;
  return selection;
}

bool are_literal_namespace_names(const Globs& globs) {
  return std::ranges::all_of(globs, is_literal_namespace_name);
}

// Returns a selector for all namespaces except those that the policy exempts by their literal name.
kube::LabelSelector judged_namespaces(const Model& model) {
  std::vector<std::string> exempt = sorted_without_duplicates(model.exempt.namespaces);
  std::erase_if(exempt, std::not_fn(is_literal_namespace_name));
  if (exempt.empty()) return {};
  return {.requirements = {{.key = namespace_name_label,
                            .op = SelectorOperator::not_in,
                            .values = std::move(exempt)}}};
}

Webhook webhook_for(const Model& model, const Selection& selection) {
  // `form` has the constants for this kind of rule: the resource, such as "configmaps", and a name
  // for the match condition on data keys.
  const auto& form = *selection.form;
  Webhook webhook{.name = selection.webhook,
                  .resource = form.resource,
                  .operations = selection.operations,
                  .namespaces = judged_namespaces(model),
                  .objects = {selection.labels},
                  .conditions = {},
                  .may_fail_closed = selection.may_fail_closed};
  if (!selection.names.empty())
    webhook.conditions.push_back(name_condition(webhook.resource, selection.names));
  restrict_to_namespaces(model, selection.namespaces, webhook);
  if (!selection.chart.empty()) webhook.conditions.push_back(own_chart_condition(selection.chart));
  // A rule for files needs only the objects that have one of its data keys, such as tempo.yaml.
  if (auto expression = key_condition(selection.keys))
    webhook.conditions.push_back({.name = form.condition, .expression = *std::move(expression)});
  return webhook;
}

// Turns a webhook for the objects with app.kubernetes.io/name=tempo into one for the objects
// without that label. In the object selector, `name_requirement` changes from In to NotIn.
Webhook without_the_name_label(Webhook webhook, const SelectorRequirement& name_requirement) {
  std::vector<SelectorRequirement>& requirements = webhook.objects.requirements;
  std::ranges::find(requirements, name_requirement)->op = SelectorOperator::not_in;
  requirements = sorted_requirements(std::move(requirements));
  return webhook;
}

// Returns a rule's second webhook, for objects that come from one of Tempo's `charts` but lack
// app.kubernetes.io/name=tempo. The first webhook cannot send these objects too, because a selector
// has no "or".
Webhook by_chart(Webhook webhook, const SelectorRequirement& name_requirement,
                 const std::vector<kube::ChartRange>& charts) {
  webhook.name = by_chart_name(webhook.name);
  webhook.objects.requirements.push_back(
      {.key = std::string(helm_chart_label), .op = SelectorOperator::exists, .values = {}});
  webhook.conditions.insert(webhook.conditions.begin(), chart_condition(charts));
  return without_the_name_label(std::move(webhook), name_requirement);
}

std::string by_chart_name(std::string name) {
  return name.insert(name.rfind(".tempo-admission.io"), "-by-chart");
}

}  // namespace tempo_admission::policy
