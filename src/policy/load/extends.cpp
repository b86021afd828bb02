// Merges a policy file into the preset (a built-in policy) that its `extends` names. A node is
// "inherited" if it comes from the preset, and "written" if it comes from the file. A PolicyTree
// is an editable YAML node: its name() is its key, and its children are its entries or items.
#include "policy/load/extends.hpp"

#include <algorithm>
#include <array>
#include <optional>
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

bool is_inherited(const PolicyTree& tree) {
  return tree.from == PolicyTree::From::preset;
}

// Returns whether the file's items are added to the preset's list, instead of replacing it.
bool appends_to_inherited(const PolicyTree& list, std::string_view parent) {
  return list.name() == "limits" || list.name() == "suppressions" || parent == "exempt";
}

// Returns whether the rule names the files to check in a ConfigMap. `key` and `keys` are two
// spellings of that setting.
bool has_key_or_keys(const PolicyTree& rule) {
  return rule.find("key") != nullptr || rule.find("keys") != nullptr;
}

// A rule selects objects by their labels, or else by the names of a ConfigMap and of a file in it.
bool says_what_it_selects(const PolicyTree& rule) {
  return rule.find("selector") != nullptr ||
         (rule.find("names") != nullptr && has_key_or_keys(rule));
}

// Merges the file's nodes into the preset's, and reports changes that cannot take effect.
class PresetMerger {
 public:
  explicit PresetMerger(LoadReport& report) : report_(report) {}

  // Merges `written` into `inherited`. `parent` is the key of the mapping that has both entries,
  // and `depth` is 1 for a key at the top of the policy.
  void merge(PolicyTree& inherited, PolicyTree written, std::string_view parent, int depth) {
    const bool has_rules = depth == 1 && is_one_of(written.name(), rule_sections);
    const bool is_added_to = has_rules || appends_to_inherited(written, parent);
    // A key without a value, such as a bare `limits:`, adds nothing and keeps the preset's items.
    if (is_left_empty(written.value) && is_added_to) return;
    const bool is_list = written.is(yaml::NodeKind::sequence);
    const bool merges = written.is(yaml::NodeKind::mapping) || (is_list && is_added_to);
    if (!merges || !inherited.is(written.value.kind())) {
      inherited = std::move(written);
      return;
    }
    warn_of_empty_selector(written);
    // The merged node is the file's, so that errors point into the file. It starts with the
    // preset's children, and the file's children are then added one by one.
    auto additions = std::exchange(written.children, std::move(inherited.children));
    inherited = std::move(written);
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
  void warn_of_empty_selector(const PolicyTree& written) {
    if (written.name() == "selector" && written.children.empty())
      Location{.node = written.value, .path = "selector", .report = &report_}.warning(
          code::policy_bad_value,
          "{} does not clear the inherited selector: mappings are merged by key",
          "to select every object, set mode: off here and add a rule of your own");
  }

  // Merges the entry into the preset's entry with the same key, or else appends it. A key that the
  // file has twice is thus kept twice, and the loader reports the duplicate.
  void add_entry(PolicyTree& mapping, PolicyTree entry, int depth) {
    auto* const namesake = mapping.find(entry.name());
    if (namesake != nullptr && is_inherited(*namesake))
      merge(*namesake, std::move(entry), mapping.name(), depth);
    else
      mapping.children.push_back(std::move(entry));
  }

  // Appends the item. If the preset has the same scalar, only the file's is kept.
  static void add_item(PolicyTree& list, PolicyTree item) {
    const auto is_same = [&](const PolicyTree& other) {
      return is_inherited(other) && other.is(yaml::NodeKind::scalar) &&
             other.value.text() == item.value.text();
    };
    std::erase_if(list.children, is_same);
    list.children.push_back(std::move(item));
  }

  // Merges the rule into the inherited rule of the same name, or else appends it as a new rule.
  void add_rule(PolicyTree& section, PolicyTree rule) {
    const auto name = rule.text_of("name");
    const auto namesake = std::ranges::find_if(
        section.children, [&](const PolicyTree& other) { return other.text_of("name") == name; });
    const bool is_name_taken = namesake != section.children.end();
    if (!is_name_taken || !is_inherited(*namesake)) {
      // The loader reports the other mistakes of the rule, such as a missing or a repeated name.
      if (!name.empty() && !says_what_it_selects(rule)) {
        if (!is_name_taken) report_missing_selector(section, rule);
        report_.explained_paths.push_back(std::string(section.name()) + '[' +
                                          std::to_string(section.children.size()) + ']');
      }
      section.children.push_back(std::move(rule));
      return;
    }
    warn_of_inherited_labels(*namesake, rule);
    // A written `key` also replaces an inherited `keys`, and the reverse.
    if (has_key_or_keys(rule))
      std::erase_if(namesake->children, [](const PolicyTree& entry) {
        return entry.name() == "key" || entry.name() == "keys";
      });
    merge(*namesake, std::move(rule), section.name(), /*depth=*/2);
  }

  // A selector that only repeats some inherited labels changes nothing. Its author means a rule of
  // their own, and has chosen a built-in name by chance.
  void warn_of_inherited_labels(const PolicyTree& inherited, const PolicyTree& written) {
    const PolicyTree* selector = written.find("selector");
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
        "rule " + in_quotes(written.text_of("name")) +
            " is merged into the built-in rule of that name, so it also needs the label " +
            joined(omitted, " and "),
        "give your rule another name, or remove its selector");
  }

  // The rule may instead be meant to change an inherited rule, as most rules for files are.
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

// Returns nullopt if the mapping has no valid mode under this key.
std::optional<Mode> mode_in(const PolicyTree& mapping, std::string_view key = "mode") {
  for (const Mode mode : {Mode::off, Mode::audit, Mode::warn, Mode::enforce})
    if (mapping.text_of(key) == to_string(mode)) return mode;
  return std::nullopt;
}

bool is_off(const PolicyTree& rule) {
  return mode_in(rule) == Mode::off;
}

// Lowers the preset's modes to at most the file's `mode`. A rule without a mode needs no change,
// because it takes the file's `mode` anyway.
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
  // `apiVersion` and `kind` are not inherited: the file must have its own.
  std::erase_if(preset.children, [&](const PolicyTree& entry) {
    return (entry.name() == "apiVersion" || entry.name() == "kind") && !file.find(entry.name());
  });
  file.children.erase(std::ranges::find(file.children, "extends", &PolicyTree::name));
  PresetMerger(report).merge(preset, std::move(file), /*parent=*/"", /*depth=*/0);
  return preset;
}

void choose_optional_rules(PolicyTree& preset, const PolicyTree& file) {
  std::vector<PolicyTree>& rules = preset.find("services")->children;
  if (const PolicyTree* written_rules = file.find("services"))
    for (const PolicyTree& written : written_rules->children)
      for (PolicyTree& rule : rules)
        if (is_off(rule) && rule.text_of("name") == written.text_of("name") &&
            !says_what_it_selects(written))
          rule.children.erase(std::ranges::find(rule.children, "mode", &PolicyTree::name));
  std::erase_if(rules, is_off);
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
