// A policy with a rule for each of many teams would need as many webhooks. This file lets similar
// rules share one webhook. A "selection" describes the objects that one rule applies to. Rules can
// share if their selections differ in one list alone: the namespaces, the names, or the values of
// one label. The shared webhook gets the union of those lists.
#include "policy/webhooks/shared_webhooks.hpp"

#include <algorithm>
#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "policy/webhooks/selection.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/kube/label_selector.hpp"

namespace tempo_admission::policy {
namespace {

// Points to one list in a rule's `Selection`: its namespaces, its names, or the values of a label.
// Selections that differ only in that list have the same `group_key`, and can share a webhook.
struct MergeableSelectorList {
  std::vector<std::string>* items;
  std::string group_key;
};

// Returns a string by which selections are compared. `form->name` identifies the kind of rule.
std::string serialize_selection(const Selection& selection) {
  std::set<std::string> labels;
  for (const auto& requirement : selection.labels) labels.insert(requirement_text(requirement));
  return joined(
      std::vector<std::string>{selection.form->name, selection.operations.to_string(),
                               selection.may_fail_closed ? "closed" : "open", joined(labels, ";"),
                               joined(selection.namespaces), joined(selection.names),
                               selection.chart, joined(selection.keys)},
      "\n");
}

// Returns the lists, such as the namespaces, that could be merged with those of other rules to
// share a webhook. The preferred list comes first. The results point into `selection`.
std::vector<MergeableSelectorList> find_mergeable_selector_lists(Selection& selection) {
  std::vector<MergeableSelectorList> lists;
  const auto add = [&](std::vector<std::string>& items, const std::string& kind) {
    if (items.empty()) return;
    // The key describes everything but this list, so the list is emptied while the key is made.
    auto saved_items = std::exchange(items, {});
    lists.push_back({.items = &items, .group_key = kind + '\n' + serialize_selection(selection)});
    items = std::move(saved_items);
  };
  // Namespaces with globs are grouped apart. A single "team-*" would force the whole group from a
  // namespace selector to a costlier match condition.
  add(selection.namespaces,
      are_literal_namespace_names(selection.namespaces) ? "namespaces" : "globs");
  add(selection.names, "names");
  // Never merge the values of `name_requirement`, the label that identifies Tempo. All rules that
  // share a webhook must agree on it.
  for (kube::SelectorRequirement& label : selection.labels)
    if (label.op == kube::SelectorOperator::in && label != selection.name_requirement)
      add(label.values, "label");
  return lists;
}

// A group gathers the selections that share a webhook.
struct Group {
  Selection* first;  // The first member is later widened to select for the whole group.
  std::vector<std::string>* list_of_first;  // The varying list inside `first`.
  std::set<std::string> items = {};         // The union of the members' varying lists.
  std::vector<std::string> webhooks = {};   // The names of the members' own webhooks.
};

// Groups the selections that can share a webhook. A selection could join one group for each of its
// lists, such as its namespaces. It joins the first with at least `min_sharing_rules` candidates,
// or else none.
std::vector<Group> group_selections_by_shared_webhook(std::vector<Selection>& selections) {
  std::map<std::string, std::size_t> count_by_key;
  for (Selection& selection : selections)
    for (const MergeableSelectorList& list : find_mergeable_selector_lists(selection))
      ++count_by_key[list.group_key];
  std::vector<Group> groups;
  std::map<std::string, std::size_t> index_by_key;
  for (Selection& selection : selections) {
    const std::vector<MergeableSelectorList> lists = find_mergeable_selector_lists(selection);
    const auto list = std::ranges::find_if(lists, [&](const MergeableSelectorList& candidate) {
      return count_by_key[candidate.group_key] >= min_sharing_rules;
    });
    if (list == lists.end()) continue;
    const auto [index, is_new] = index_by_key.emplace(list->group_key, groups.size());
    if (is_new) groups.push_back({.first = &selection, .list_of_first = list->items});
    groups[index->second].items.insert(list->items->begin(), list->items->end());
    groups[index->second].webhooks.push_back(selection.webhook);
  }
  return groups;
}

}  // namespace

// Returns a map from the name of a rule's own webhook to the shared selection that replaces it.
std::map<std::string, Selection> shared_selections(std::vector<Selection> selections) {
  std::ranges::sort(selections, {}, &Selection::webhook);
  std::map<std::string, Selection> shared;
  std::size_t number = 0;
  for (const Group& group : group_selections_by_shared_webhook(selections)) {
    group.list_of_first->assign(group.items.begin(), group.items.end());
    Selection& merged = *group.first;
    // The name contains only a number, so that it does not change when a rule joins or leaves. A
    // renamed webhook would lose the CA bundle that the cluster has stored for it.
    merged.webhook = "rules-" + std::to_string(++number) + ".shared.tempo-admission.io";
    merged.labels = sorted_requirements(std::move(merged.labels));
    for (const std::string& webhook : group.webhooks) shared.emplace(webhook, merged);
  }
  return shared;
}

}  // namespace tempo_admission::policy
