// Merges a policy file into the preset (a built-in policy) that it extends. A node is "inherited"
// if it comes from the preset. A PolicyTree is an editable YAML node: its name() is its key, and
// its children are its entries or items.
#include "policy/load/extends.hpp"

#include <algorithm>
#include <array>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "policy/key_examples.hpp"
#include "policy/load/policy_tree.hpp"
#include "policy/model/model.hpp"
#include "policy/policy_reader.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/yaml/kinds.hpp"

namespace tempo_admission::policy {
namespace {

constexpr auto rule_sections = std::to_array<std::string_view>({"services", "tenants", "configs"});

bool comes_from_preset(const PolicyTree& tree) {
  return tree.from == PolicyTree::From::preset;
}

// Returns whether the file's items are added to the preset's list, instead of replacing it.
bool is_appended_to_preset_list(const PolicyTree& list, std::string_view parent) {
  return list.name() == "limits" || list.name() == "suppressions" || parent == "exempt";
}

// Returns whether the rule specifies the files to check in a ConfigMap. `key` and `keys` are two
// spellings of that setting.
bool specifies_config_map_keys(const PolicyTree& rule) {
  return rule.find("key") != nullptr || rule.find("keys") != nullptr;
}

// A rule selects objects by their labels, or else by the names of a ConfigMap and of a file in it.
bool has_selection_criteria(const PolicyTree& rule) {
  return rule.find("selector") != nullptr ||
         (rule.find("names") != nullptr && specifies_config_map_keys(rule));
}

// Merges the user's policy file into a preset, and reports settings that cannot take effect.
class PresetMerger {
 public:
  explicit PresetMerger(LoadReport& report) : report_(report) {}

  // Merges the user's entry `from_file` into the preset's entry `inherited`. `parent` is the key of
  // the enclosing mapping, and `depth` is 1 for a key at the top of the policy.
  void merge(PolicyTree& inherited, PolicyTree from_file, std::string_view parent, int depth) {
    const bool has_rules = depth == 1 && is_one_of(from_file.name(), rule_sections);
    const bool is_appendable = has_rules || is_appended_to_preset_list(from_file, parent);
    // A key without a value, such as a bare `limits:`, adds nothing and keeps the preset's items.
    if (is_left_empty(from_file.value) && is_appendable) return;
    const bool is_list = from_file.is(yaml::NodeKind::sequence);
    const bool is_mergeable = from_file.is(yaml::NodeKind::mapping) || (is_list && is_appendable);
    if (!is_mergeable || !inherited.is(from_file.value.kind())) {
      inherited = std::move(from_file);
      return;
    }
    warn_of_empty_selector(from_file);
    // The merged node takes the position of the file's node, so that errors point into the file. It
    // starts with the preset's children, and the file's children are then added one by one.
    auto additions = std::exchange(from_file.children, std::move(inherited.children));
    inherited = std::move(from_file);
    for (auto& child : additions) {
      if (has_rules)
        merge_rule(inherited, std::move(child));
      else if (is_list)
        append_item(inherited, std::move(child));
      else
        merge_entry(inherited, std::move(child), depth + 1);
    }
  }

 private:
  void warn_of_empty_selector(const PolicyTree& from_file) {
    if (from_file.name() == "selector" && from_file.children.empty())
      Location{.node = from_file.value, .path = "selector", .report = &report_}.warning(
          code::policy_bad_value,
          "{} does not clear the inherited selector: mappings are merged by key",
          "to select every object, set mode: off here and add a rule of your own");
  }

  // Merges the user's entry into the preset's entry with the same key, or else appends it. If the
  // user wrote a key twice, the second entry is appended, so that the loader reports the duplicate.
  void merge_entry(PolicyTree& mapping, PolicyTree entry, int depth) {
    auto* const existing = mapping.find(entry.name());
    if (existing != nullptr && comes_from_preset(*existing))
      merge(*existing, std::move(entry), mapping.name(), depth);
    else
      mapping.children.push_back(std::move(entry));
  }

  // Appends the user's item to the list, and removes any equal scalar that came from the preset.
  static void append_item(PolicyTree& list, PolicyTree item) {
    const auto is_same = [&](const PolicyTree& other) {
      return comes_from_preset(other) && other.is(yaml::NodeKind::scalar) &&
             other.value.text() == item.value.text();
    };
    std::erase_if(list.children, is_same);
    list.children.push_back(std::move(item));
  }

  // Merges the rule into the inherited rule of the same name, or else appends it as a new rule.
  void merge_rule(PolicyTree& section, PolicyTree rule) {
    const auto name = rule.text_of("name");
    const auto existing = std::ranges::find_if(
        section.children, [&](const PolicyTree& other) { return other.text_of("name") == name; });
    const bool is_name_taken = existing != section.children.end();
    if (!is_name_taken || !comes_from_preset(*existing)) {
      // Only a missing selector is reported here. The loader reports a missing or duplicate name.
      if (!name.empty() && !has_selection_criteria(rule)) {
        if (!is_name_taken) report_missing_selector(section, rule);
        report_.explained_paths.push_back(std::string(section.name()) + '[' +
                                          std::to_string(section.children.size()) + ']');
      }
      section.children.push_back(std::move(rule));
      return;
    }
    warn_if_selector_omits_preset_labels(*existing, rule);
    // A `key` in the file also replaces an inherited `keys`, and vice versa.
    if (specifies_config_map_keys(rule))
      std::erase_if(existing->children, [](const PolicyTree& entry) {
        return entry.name() == "key" || entry.name() == "keys";
      });
    merge(*existing, std::move(rule), section.name(), /*depth=*/2);
  }

  // Warns if the user's selector lists only some of the built-in rule's labels. Selectors are
  // merged by key, so the omitted labels are still required. The user probably intended a separate
  // rule, and chose a built-in rule's name by chance.
  void warn_if_selector_omits_preset_labels(const PolicyTree& inherited,
                                            const PolicyTree& from_file) {
    const PolicyTree* selector = from_file.find("selector");
    const PolicyTree* labels = selector == nullptr ? nullptr : selector->find("matchLabels");
    if (labels == nullptr || labels->children.empty() || selector->children.size() > 1) return;
    const PolicyTree& inherited_labels = *inherited.find("selector")->find("matchLabels");
    const auto is_repeated = [&](const PolicyTree& label) {
      return inherited_labels.text_of(label.name()) == label.value.text();
    };
    std::vector<std::string> omitted;
    for (const PolicyTree& label : inherited_labels.children)
      if (labels->find(label.name()) == nullptr) omitted.push_back(flow_text(label));
    if (omitted.empty() || !std::ranges::all_of(labels->children, is_repeated)) return;
    Location{.node = selector->key, .path = "selector", .report = &report_}.warning(
        code::policy_no_effect,
        "rule " + in_quotes(from_file.text_of("name")) +
            " is merged into the built-in rule of that name, so it also needs the label " +
            joined(omitted, " and "),
        "give your rule another name, or remove its selector");
  }

  // Reports a new rule without a selector. In `tenants` and `configs`, the user most likely wanted
  // to change a built-in rule, so the hint also suggests that rule's name.
  void report_missing_selector(const PolicyTree& section, const PolicyTree& rule) {
    const Location location{
        .node = rule.find("name")->value, .path = std::string(section.name()), .report = &report_};
    const auto name = location.node.text();
    Words built_in_names;
    for (const Policy::RuleName& built_in : built_in_model().rule_names)
      if (built_in.section == section.name()) built_in_names.emplace_back(built_in.name);
    std::string hint = "write, for example, " + std::string(example_for("selector"));
    if (section.name() != "services")
      hint = "to add to the built-in rule, write name: " + std::string(built_in_names.front()) +
             "; otherwise " + hint;
    location.error(code::policy_missing_key,
                   "the new rule " + in_quotes(name) + " needs a selector" +
                       did_you_mean(name, built_in_names),
                   hint);
  }

  LoadReport& report_;
};

bool is_off(const PolicyTree& rule) {
  return rule.text_of("mode") == to_string(Mode::off);
}

bool is_fallback_rule(const PolicyTree& rule) {
  return rule.text_of("name") == fallback_service_rule;
}

// A stored policy may have a rule of its own that has the fallback rule's name by chance. The
// selector shows that, and such a rule replaces the preset's instead of being merged into it.
void drop_fallback_rule_if_replaced(PolicyTree& preset, const PolicyTree& file) {
  const auto replaces_it = [](const PolicyTree& rule) {
    return is_fallback_rule(rule) && has_selection_criteria(rule);
  };
  for (const PolicyTree& section : file.children)
    if (is_one_of(section.name(), rule_sections) &&
        std::ranges::any_of(section.children, replaces_it))
      std::erase_if(preset.find("services")->children, is_fallback_rule);
}

// Keeps the fallback rule from displacing a value that the user's rules give. The first rule that
// sets an annotation wins, and `commonAnnotations` come after all rules. So the rule moves to the
// end, and leaves out the common annotations. If the file names the rule, it stays as it is.
void let_fallback_rule_yield(PolicyTree& policy) {
  std::vector<PolicyTree>& rules = policy.find("services")->children;
  const auto fallback = std::ranges::find_if(rules, is_fallback_rule);
  if (fallback == rules.end() || !comes_from_preset(*fallback)) return;
  if (const PolicyTree* common = policy.find("commonAnnotations"))
    std::erase_if(fallback->find("annotations")->children, [&](const PolicyTree& annotation) {
      return common->find(annotation.name()) != nullptr;
    });
  std::rotate(fallback, fallback + 1, rules.end());
}

}  // namespace

PolicyTree extend(PolicyTree preset, PolicyTree file, LoadReport& report) {
  drop_fallback_rule_if_replaced(preset, file);
  // `apiVersion` and `kind` are not inherited: the file must set them itself.
  std::erase_if(preset.children, [&](const PolicyTree& entry) {
    return (entry.name() == "apiVersion" || entry.name() == "kind") && !file.find(entry.name());
  });
  file.children.erase(std::ranges::find(file.children, "extends", &PolicyTree::name));
  PresetMerger(report).merge(preset, std::move(file), /*parent=*/"", /*depth=*/0);
  // Errors refer to rules by their index, so the order must not change if there are any.
  if (report.errors.empty()) let_fallback_rule_yield(preset);
  return preset;
}

std::vector<std::string> remove_rules_that_are_off(PolicyTree& policy) {
  std::vector<std::string> names;
  for (PolicyTree& section : policy.children) {
    if (!is_one_of(section.name(), rule_sections)) continue;
    for (const PolicyTree& rule : section.children)
      if (is_off(rule)) names.emplace_back(rule.text_of("name"));
    std::erase_if(section.children, is_off);
  }
  return names;
}

}  // namespace tempo_admission::policy
