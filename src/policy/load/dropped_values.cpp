#include "policy/load/dropped_values.hpp"

#include <algorithm>
#include <functional>
#include <initializer_list>
#include <string>
#include <string_view>
#include <utility>

#include "policy/load/policy_tree.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/yaml/kinds.hpp"

namespace tempo_admission::policy {
namespace {

// Returns whether `later`, from a later values file, is a new version of the policy's `limit`. It
// must have the same path, tenants and namespaces, and set each constraint (such as `min` or `max`)
// that `limit` sets. The constraints' values may differ.
bool is_superseded_by(const PolicyTree& limit, const PolicyTree& later) {
  const auto text_under = [](const PolicyTree& mapping, std::string_view key) {
    const PolicyTree* entry = mapping.find(key);
    return entry == nullptr ? "" : sorted_text(*entry);
  };
  for (const char* key : {"path", "tenants", "namespaces"})
    if (text_under(limit, key) != text_under(later, key)) return false;
  return std::ranges::all_of(limit_demands, [&](const Demand& demand) {
    return limit.find(demand.key) == nullptr || later.find(demand.key) != nullptr;
  });
}

const PolicyTree* find_entry_or_null(const PolicyTree* mapping, std::string_view key) {
  return mapping == nullptr ? nullptr : mapping->find(key);
}

// Returns the first item of the list that passes the test, or null. The list may be null.
const PolicyTree* find_item(const PolicyTree* list, const auto& predicate) {
  if (list == nullptr) return nullptr;
  const auto found = std::ranges::find_if(list->children, predicate);
  return found == list->children.end() ? nullptr : &*found;
}

// Returns whether `later` still contains everything in `earlier`. Lists in `later` may have more
// items. The keys `mode`, `until`, `reason` and `percent` are not compared, because a difference
// there is a deliberate edit and not a lost entry.
bool is_covered_by(const PolicyTree& earlier, const PolicyTree& later) {
  if (earlier.is(yaml::NodeKind::sequence))
    return std::ranges::all_of(earlier.children, [&](const PolicyTree& item) {
      return find_item(&later, std::bind_front(is_covered_by, std::cref(item))) != nullptr;
    });
  if (!earlier.is(yaml::NodeKind::mapping)) return sorted_text(earlier) == sorted_text(later);
  return std::ranges::all_of(earlier.children, [&](const PolicyTree& entry) {
    if (is_one_of(entry.name(), {"mode", "until", "reason", "percent"})) return true;
    const PolicyTree* successor = later.find(entry.name());
    return successor != nullptr && is_covered_by(entry, *successor);
  });
}

// In Helm, a list in a later values file replaces the list in an earlier file. This class compares
// the two lists, and warns about dropped items. In each method, the first argument comes from the
// earlier file, and `later` is its counterpart in the later file, or null.
class DroppedListItemFinder {
 public:
  DroppedListItemFinder(std::string path, Diagnostics& warnings)
      : path_(std::move(path)), warnings_(warnings) {}

  void compare(const PolicyTree& list, const PolicyTree* later) {
    if (path_ == "retention") return warn_of_dropped_limits(list, later);
    if (!is_one_of(path_, {"services", "tenants", "configs"}))
      return warn_of_dropped_items(list, later, "");
    for (const PolicyTree& rule : list.children)
      warn_of_dropped_rule_settings(rule, find_item(later, [&](const PolicyTree& other) {
                                      return other.text_of("name") == rule.text_of("name");
                                    }));
  }

 private:
  // Warns about each item of `list` that is missing from `later`. For a nested list, `owner_suffix`
  // tells the user where the list is, for example " in 'except' of rule 'overrides'".
  void warn_of_dropped_items(const PolicyTree& list, const PolicyTree* later,
                             const std::string& owner_suffix) {
    for (const PolicyTree& item : list.children)
      if (find_item(later, std::bind_front(is_covered_by, std::cref(item))) == nullptr)
        add_dropped_item_warning(item, "the entry " + flow_text(item) + owner_suffix);
  }

  // Warns about items that are dropped from any list nested in `entry`, which is one key of a rule
  // or of a limit.
  void warn_of_dropped_nested_items(const PolicyTree& entry, const PolicyTree* later,
                                    const std::string& title) {
    // Replacing the list of `forbidden` values by `true` drops nothing: it forbids every value.
    const bool has_become_scalar = later != nullptr && later->is(yaml::NodeKind::scalar);
    if (entry.is(yaml::NodeKind::sequence) && !has_become_scalar)
      warn_of_dropped_items(entry, later, " in " + in_quotes(entry.name()) + " of " + title);
    if (!entry.is(yaml::NodeKind::mapping)) return;
    for (const PolicyTree& child : entry.children)
      warn_of_dropped_nested_items(child, find_entry_or_null(later, child.name()), title);
  }

  void warn_of_dropped_limits(const PolicyTree& limits, const PolicyTree* later) {
    for (const PolicyTree& limit : limits.children) {
      const PolicyTree* successor =
          find_item(later, std::bind_front(is_superseded_by, std::cref(limit)));
      if (successor == nullptr) {
        add_dropped_item_warning(limit, "the limit " + flow_text(limit));
        continue;
      }
      for (const PolicyTree& entry : limit.children)
        warn_of_dropped_nested_items(entry, successor->find(entry.name()), "this limit");
    }
  }

  void warn_of_dropped_rule_settings(const PolicyTree& rule, const PolicyTree* later) {
    const std::string title = "rule " + in_quotes(rule.text_of("name"));
    if (later == nullptr) add_dropped_item_warning(rule, "your " + title);
    for (const PolicyTree& entry : rule.children) {
      const PolicyTree* successor = find_entry_or_null(later, entry.name());
      if (entry.name() == "limits")
        warn_of_dropped_limits(entry, successor);
      else if (successor != nullptr)
        warn_of_dropped_nested_items(entry, successor, title);
      else if (later != nullptr)
        add_dropped_item_warning(rule, in_quotes(entry.name()) + " of " + title);
    }
  }

  void add_dropped_item_warning(const PolicyTree& item, const std::string& subject) {
    warnings_.push_back(diagnostic(
        code::policy_no_effect, item.value.position(),
        subject + " is dropped, because a later file replaces the list " + in_quotes(path_),
        "repeat it there, or keep that list in one file", path_));
  }

  std::string path_;
  Diagnostics& warnings_;
};

// Walks down through nested mappings, which Helm merges, and checks each list for dropped items.
// `prefix` is the path so far, such as "exempt.", or "" at the top.
void warn_of_dropped_items_below_mapping(const PolicyTree& earlier, const PolicyTree* merged,
                                         const std::string& prefix, Diagnostics& warnings) {
  for (const PolicyTree& entry : earlier.children) {
    const std::string path = prefix + std::string(entry.name());
    const PolicyTree* later = find_entry_or_null(merged, entry.name());
    if (entry.is(yaml::NodeKind::sequence))
      DroppedListItemFinder(path, warnings).compare(entry, later);
    if (entry.is(yaml::NodeKind::mapping))
      warn_of_dropped_items_below_mapping(entry, later, path + '.', warnings);
  }
}

}  // namespace

void warn_of_dropped_values(const PolicyTree& earlier, const PolicyTree& merged,
                            Diagnostics& warnings) {
  warn_of_dropped_items_below_mapping(earlier, &merged, "", warnings);
}

}  // namespace tempo_admission::policy
