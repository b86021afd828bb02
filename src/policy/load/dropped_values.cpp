#include "policy/load/dropped_values.hpp"

#include <algorithm>
#include <initializer_list>
#include <string>
#include <string_view>

#include "policy/load/policy_tree.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission::policy {
namespace {

// Returns whether `later` makes each demand of the limit, on the same field, tenants and
// namespaces.
bool takes_place_of(const PolicyTree& limit, const PolicyTree& later) {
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

// Compares one list of the earlier file with the list that has replaced it.
class ReplacedList {
 public:
  ReplacedList(std::string_view name, Diagnostics& warnings) : name_(name), warnings_(warnings) {}

  // `later` is null if nothing has taken the place of the limits, or of the rule.
  void compare_limits(const PolicyTree& limits, const PolicyTree* later) {
    for (const PolicyTree& limit : limits.children) {
      const auto is_successor = [&](const PolicyTree& other) {
        return takes_place_of(limit, other);
      };
      if (later == nullptr || std::ranges::none_of(later->children, is_successor))
        warn(limit, "the limit " + flow_text(limit));
    }
  }

  void compare_rule(const PolicyTree& rule, const PolicyTree* later) {
    const std::string title = "rule " + in_quotes(rule.text_of("name"));
    if (later == nullptr) warn(rule, "your " + title);
    for (const PolicyTree& entry : rule.children) {
      const PolicyTree* successor = later == nullptr ? nullptr : later->find(entry.name());
      if (entry.name() == "limits")
        compare_limits(entry, successor);
      else if (later != nullptr && successor == nullptr)
        warn(rule, in_quotes(entry.name()) + " of " + title);
    }
  }

 private:
  void warn(const PolicyTree& item, const std::string& subject) {
    warnings_.push_back(diagnostic(
        code::policy_no_effect, item.value.position(),
        subject + " is dropped, because a later file replaces the list " + in_quotes(name_),
        "repeat it there, or keep that list in one file", std::string(name_)));
  }

  std::string_view name_;
  Diagnostics& warnings_;
};

const PolicyTree* namesake_of(const PolicyTree& rule, const PolicyTree* rules) {
  if (rules == nullptr) return nullptr;
  for (const PolicyTree& other : rules->children)
    if (other.text_of("name") == rule.text_of("name")) return &other;
  return nullptr;
}

}  // namespace

void warn_of_dropped_values(const PolicyTree& earlier, const PolicyTree& merged,
                            Diagnostics& warnings) {
  for (const PolicyTree& list : earlier.children) {
    ReplacedList replaced(list.name(), warnings);
    const PolicyTree* later = merged.find(list.name());
    if (list.name() == "retention") replaced.compare_limits(list, later);
    if (!is_one_of(list.name(), {"services", "tenants", "configs"})) continue;
    for (const PolicyTree& rule : list.children)
      replaced.compare_rule(rule, namesake_of(rule, later));
  }
}

}  // namespace tempo_admission::policy
