#include "policy/load/extends.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "policy/load/policy_tree.hpp"
#include "policy/policy_reader.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/yaml/kinds.hpp"

namespace tempo_admission::policy {
namespace {

constexpr auto rule_sections = std::to_array<std::string_view>({"services", "tenants", "configs"});

bool is_inherited(const PolicyTree& tree) {
  return tree.from == PolicyTree::From::preset;
}

bool adds(const PolicyTree& list, std::string_view parent) {
  return list.name() == "limits" || list.name() == "suppressions" || parent == "exempt";
}

class Extension {
 public:
  explicit Extension(LoadReport& report) : report_(report) {}

  // `parent` is the key of the mapping that has both entries.
  void merge(PolicyTree& inherited, PolicyTree own, std::string_view parent, int depth) {
    const bool has_rules = depth == 1 && is_one_of(own.name(), rule_sections);
    const bool is_added_to = has_rules || adds(own, parent);
    if (is_left_empty(own.value) && is_added_to) return;
    const bool is_list = own.is(yaml::NodeKind::sequence);
    const bool merges = own.is(yaml::NodeKind::mapping) || (is_list && is_added_to);
    if (!merges || !inherited.is(own.value.kind())) {
      inherited = std::move(own);
      return;
    }
    warn_of_empty_selector(own);
    auto additions = std::exchange(own.children, std::move(inherited.children));
    inherited = std::move(own);
    for (auto& child : additions) {
      if (has_rules)
        add_rule(inherited, std::move(child));
      else if (is_list)
        add_item(inherited, std::move(child));
      else
        add_entry(inherited, std::move(child), depth + 1);
    }
  }

 private:
  void warn_of_empty_selector(const PolicyTree& own) {
    if (own.name() == "selector" && own.children.empty())
      Location{own.value, "selector", &report_}.warning(
          code::policy_bad_value,
          "{} does not clear the inherited selector: mappings are merged by key",
          "to select every object, set mode: off here and add a rule of your own");
  }

  // Only an inherited entry is merged into, so a key that the file has twice stays a duplicate.
  void add_entry(PolicyTree& mapping, PolicyTree entry, int depth) {
    auto* const same = mapping.find(entry.name());
    if (same != nullptr && is_inherited(*same))
      merge(*same, std::move(entry), mapping.name(), depth);
    else
      mapping.children.push_back(std::move(entry));
  }

  static void add_item(PolicyTree& list, PolicyTree item) {
    const auto is_same = [&](const PolicyTree& other) {
      return is_inherited(other) && other.is(yaml::NodeKind::scalar) &&
             other.value.text() == item.value.text();
    };
    std::erase_if(list.children, is_same);
    list.children.push_back(std::move(item));
  }

  void add_rule(PolicyTree& section, PolicyTree rule) {
    const auto name = rule.text_of("name");
    const auto same = std::ranges::find_if(
        section.children, [&](const PolicyTree& other) { return other.text_of("name") == name; });
    if (same == section.children.end() || !is_inherited(*same)) {
      const bool names_a_file = rule.find("names") != nullptr &&
                                (rule.find("key") != nullptr || rule.find("keys") != nullptr);
      if (name.empty() || rule.find("selector") != nullptr || names_a_file)
        section.children.push_back(std::move(rule));
      else
        report_nothing_to_change(section, rule, same != section.children.end());
      return;
    }
    // `key` and `keys` are two spellings of one setting.
    if (rule.find("key") != nullptr || rule.find("keys") != nullptr)
      std::erase_if(same->children, [](const PolicyTree& entry) {
        return entry.name() == "key" || entry.name() == "keys";
      });
    merge(*same, std::move(rule), section.name(), 2);
  }

  void report_nothing_to_change(const PolicyTree& section, const PolicyTree& rule,
                                bool is_duplicate) {
    const Location location{rule.find("name")->value, std::string(section.name()), &report_};
    const auto name = location.node.text();
    Words names;
    for (const auto& other : section.children)
      if (names.size() < listed_rules) names.push_back(other.text_of("name"));
    if (is_duplicate)
      location.error(code::policy_duplicate_rule, "duplicate rule name " + in_quotes(name));
    else
      location.error(code::policy_missing_key,
                     "no rule " + in_quotes(name) + " is inherited in " + location.path +
                         did_you_mean(name, names),
                     "write one of " + joined(names) + ", or give a new rule a selector");
  }

  static constexpr std::size_t listed_rules = 10;
  LoadReport& report_;
};

// nullopt if the mapping has no valid mode.
std::optional<Mode> mode_in(const PolicyTree& mapping, std::string_view key = "mode") {
  for (const Mode mode : {Mode::off, Mode::audit, Mode::warn, Mode::enforce})
    if (mapping.text_of(key) == to_string(mode)) return mode;
  return std::nullopt;
}

// A rule without a mode has that of the file anyway.
void cap_modes(PolicyTree& preset, const PolicyTree& file) {
  const auto ceiling = mode_in(file);
  if (!ceiling) return;
  if (mode_in(preset, "operatorMode") > ceiling)
    preset.find("operatorMode")->value = file.find("mode")->value;
  for (const auto name : rule_sections)
    if (auto* const section = preset.find(name))
      for (auto& rule : section->children)
        if (mode_in(rule) > ceiling) rule.find("mode")->value = file.find("mode")->value;
}

}  // namespace

PolicyTree extend(PolicyTree preset, PolicyTree file, LoadReport& report) {
  cap_modes(preset, file);
  // The file must say itself what it is.
  std::erase_if(preset.children, [&](const PolicyTree& entry) {
    return (entry.name() == "apiVersion" || entry.name() == "kind") && !file.find(entry.name());
  });
  file.children.erase(std::ranges::find(file.children, "extends", &PolicyTree::name));
  Extension(report).merge(preset, std::move(file), "", 0);
  return preset;
}

void remove_rules_that_are_off(PolicyTree& policy) {
  for (const auto name : rule_sections)
    if (auto* const section = policy.find(name))
      std::erase_if(section->children,
                    [](const PolicyTree& rule) { return rule.text_of("mode") == "off"; });
}

}  // namespace tempo_admission::policy
