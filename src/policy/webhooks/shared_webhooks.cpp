// Lets rules share one webhook if their selections, which say what the API server must send them,
// differ in one list alone: the namespaces, the names, or the values of one label.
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

// Points to one list of a selection. Selections that differ only in that list have the same
// `group_key`.
struct VaryingList {
  std::vector<std::string>* items;
  std::string group_key;
};

std::string selection_text(const Selection& selection) {
  std::set<std::string> labels;
  for (const auto& requirement : selection.labels) labels.insert(requirement_text(requirement));
  return joined(
      std::vector<std::string>{selection.form->name, selection.operations.to_string(),
                               selection.may_fail_closed ? "closed" : "open", joined(labels, ";"),
                               joined(selection.namespaces), joined(selection.names),
                               selection.chart, joined(selection.keys)},
      "\n");
}

// Returns the lists in the order in which they are tried. They point into the selection.
std::vector<VaryingList> varying_lists(Selection& selection) {
  std::vector<VaryingList> lists;
  const auto add = [&](std::vector<std::string>& items, const std::string& kind) {
    if (items.empty()) return;
    // The key describes everything but this list, so the list is emptied while the key is made.
    auto saved_items = std::exchange(items, {});
    lists.push_back({.items = &items, .group_key = kind + '\n' + selection_text(selection)});
    items = std::move(saved_items);
  };
  // Globs are grouped apart, because one would turn a group's selector into a costlier condition.
  add(selection.namespaces, are_plain_namespaces(selection.namespaces) ? "namespaces" : "globs");
  add(selection.names, "names");
  for (kube::SelectorRequirement& label : selection.labels)
    if (label.op == kube::SelectorOperator::in && label != selection.name_requirement)
      add(label.values, "label");
  return lists;
}

// Gathers the selections that share a webhook. `items` is the union of the lists in which they
// differ.
struct Group {
  Selection* first;
  std::vector<std::string>* list_of_first;
  std::set<std::string> items = {};
  std::vector<std::string> webhooks = {};
};

// Groups the selections. Each joins the group of its first list whose key occurs at least
// `min_sharing_rules` times. A selection without such a list joins none.
std::vector<Group> groups_of(std::vector<Selection>& selections) {
  std::map<std::string, std::size_t> count_by_key;
  for (Selection& selection : selections)
    for (const VaryingList& list : varying_lists(selection)) ++count_by_key[list.group_key];
  std::vector<Group> groups;
  std::map<std::string, std::size_t> index_by_key;
  for (Selection& selection : selections) {
    const std::vector<VaryingList> lists = varying_lists(selection);
    const auto list = std::ranges::find_if(lists, [&](const VaryingList& candidate) {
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

// A shared webhook is named by a number, so that its name stays when a rule joins or leaves. A
// renamed webhook would lose the CA bundle that the cluster has stored for it.
std::map<std::string, Selection> shared_selections(std::vector<Selection> selections) {
  std::ranges::sort(selections, {}, &Selection::webhook);
  std::map<std::string, Selection> shared;
  std::size_t number = 0;
  for (const Group& group : groups_of(selections)) {
    group.list_of_first->assign(group.items.begin(), group.items.end());
    Selection& united = *group.first;
    united.webhook = "rules-" + std::to_string(++number) + ".shared.tempo-admission.io";
    united.labels = in_order(std::move(united.labels));
    for (const std::string& webhook : group.webhooks) shared.emplace(webhook, united);
  }
  return shared;
}

}  // namespace tempo_admission::policy
