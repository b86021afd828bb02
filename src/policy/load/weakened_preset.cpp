// Warns where a policy file checks less than the preset (a built-in policy) that it extends. For
// example, a user adds `namespaces: [shop]` to a preset's rule in order to try a limit there, and
// thereby turns the whole rule off everywhere else.
//
// A setting is "inherited" if it comes from the preset. A PolicyTree is a YAML node of either
// policy.
#include "policy/load/weakened_preset.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "policy/load/policy_tree.hpp"
#include "policy/policy_reader.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/yaml/document.hpp"
#include "tempo_admission/yaml/kinds.hpp"

namespace tempo_admission::policy {
namespace {

// Compares two modes, two severities or two booleans. `order` lists each of the three scales from
// weak to strong. Returns false if `baseline` is empty, which means that the setting is absent.
bool is_weaker(std::string_view value, std::string_view baseline) {
  constexpr auto order = std::to_array<std::string_view>(
      {"off", "audit", "warn", "enforce", "warning", "error", "false", "true"});
  return !baseline.empty() && std::ranges::find(order, value) < std::ranges::find(order, baseline);
}

// A setting of the preset, such as `lossMode`. The user gets a warning for lowering it.
struct ProtectiveSetting {
  std::string_view section;  // This is empty for a key at the top of the policy.
  std::string_view key;
  // The value to compare with if the preset does not set the key. "" means no warning in that case.
  std::string_view default_value;
  // What the setting protects against. The warning quotes this text.
  std::string_view guards;
};

constexpr auto safeguards = std::to_array<ProtectiveSetting>({
    {.section = "",
     .key = "lossMode",
     .default_value = "enforce",
     .guards = "updates that lose traces"},
    {.section = "",
     .key = "workloadMode",
     .default_value = "enforce",
     .guards = "workloads that would not start"},
    {.section = "",
     .key = "operatorMode",
     .default_value = "enforce",
     .guards = "TempoStacks and TempoMonolithics"},
    {.section = "severity",
     .key = code::change_loses_traces.code,
     .default_value = "error",
     .guards = "updates that lose traces"},
    {.section = "recognize",
     .key = "unlabelled",
     .default_value = "",
     .guards = "ConfigMaps without Tempo's labels"},
});

const PolicyTree* find_setting(const PolicyTree& policy, std::string_view section,
                               std::string_view key) {
  const PolicyTree* parent = section.empty() ? &policy : policy.find(section);
  return parent == nullptr ? nullptr : parent->find(key);
}

// Returns the texts of a list's items. A single value counts as a list of one.
std::vector<std::string_view> item_texts_of(const PolicyTree& entry) {
  std::vector<std::string_view> items;
  for (const PolicyTree& item : entry.children) items.push_back(item.value.text());
  if (entry.is(yaml::NodeKind::scalar) && !is_left_empty(entry.value))
    items.push_back(entry.value.text());
  return items;
}

// Describes where a rule stops checking `file_name` because of the user's setting `entry`. For
// example, `namespaces: [shop]` gives "in all namespaces but shop". Returns "" if the setting does
// not narrow the rule.
std::string describe_unchecked_scope(const PolicyTree& entry, std::string_view file_name) {
  constexpr std::size_t max_listed_items = 3;
  const auto items = item_texts_of(entry);
  const std::string_view key = entry.name();
  if (items.empty() || is_one_of("*", items)) return std::string();
  if (key == "namespaces") return "in all namespaces but " + first_few(items, max_listed_items);
  if (key == "names") return "in all ConfigMaps but " + first_few(items, max_listed_items);
  if (is_one_of(key, {"chart", "selector", "skipWhenLabel"}))
    return "in the ConfigMaps that this " + std::string(key) + " leaves out";
  if (key == "operations" && !(is_one_of("CREATE", items) && is_one_of("UPDATE", items)))
    return "in all operations but " + joined(items);
  // `key` and `keys` list the files to check, and replace the inherited file name.
  const bool drops_file = is_one_of(key, {"key", "keys"}) && !is_one_of(file_name, items);
  return drops_file ? "under that key" : "";
}

// Returns the first file that the rule checks, such as overrides.yaml, or else the rule's own name.
std::string_view checked_file_name(const PolicyTree& rule) {
  for (const char* spelling : {"key", "keys"})
    if (const PolicyTree* keys = rule.find(spelling)) return item_texts_of(*keys).front();
  return rule.text_of("name");
}

struct WeakenedSetting {
  const PolicyTree* entry = nullptr;
  std::string message;
  const char* hint = "";

  [[nodiscard]] bool is_set_to_audit() const { return entry->value.text() == "audit"; }
};

// Combines all warnings about settings that are lowered to `audit` into one warning, because the
// user most likely lowered them in one decision.
std::vector<WeakenedSetting> merge_audit_warnings(std::vector<WeakenedSetting> settings) {
  const auto count = std::ranges::count_if(settings, &WeakenedSetting::is_set_to_audit);
  if (count < 2) return settings;
  const PolicyTree* first =
      std::ranges::find_if(settings, &WeakenedSetting::is_set_to_audit)->entry;
  std::erase_if(settings, [](const WeakenedSetting& setting) { return setting.is_set_to_audit(); });
  settings.push_back({first, std::to_string(count) + " built-in checks only audit",
                      "to enforce them, change each 'audit' to 'enforce'"});
  return settings;
}

// Compares a policy file with its preset, before the two are merged.
class PresetComparison {
 public:
  PresetComparison(const PolicyTree& preset, const PolicyTree& file)
      : preset_(preset), file_(file) {}

  [[nodiscard]] const std::vector<WeakenedSetting>& weakenings() const { return weakenings_; }

  void find_weakened_protective_settings() {
    for (const auto& [section, key, default_value, guards] : safeguards) {
      const PolicyTree* from_file = find_setting(file_, section, key);
      const PolicyTree* inherited = find_setting(preset_, section, key);
      if (from_file != nullptr &&
          is_weaker_than_preset_value(
              *from_file, inherited != nullptr ? inherited->value.text() : default_value))
        record_weakening(*from_file, std::string(guards),
                         "remove this setting to keep the preset's");
    }
  }

  // Rules find Tempo's objects by the label app.kubernetes.io/name=tempo. A Helm release that is
  // renamed with `nameOverride` lacks that label, and is found only if `recognize.charts` lists its
  // chart. Warns of the inherited charts that the file's list drops.
  void find_dropped_recognized_charts() {
    const PolicyTree* charts = find_setting(file_, "recognize", "charts");
    if (charts == nullptr) return;
    auto dropped = item_texts_of(*find_setting(preset_, "recognize", "charts"));
    std::erase_if(dropped,
                  [&](std::string_view chart) { return is_one_of(chart, item_texts_of(*charts)); });
    if (!dropped.empty())
      record_weakening(*charts, "renamed releases of " + joined(dropped),
                       "the list replaces the preset's, so repeat these charts");
  }

  // Checks whether the user's rules in `section` weaken the preset's rules of the same names.
  void find_weakened_rules(std::string_view section) {
    const PolicyTree* rules = file_.find(section);
    if (rules == nullptr) return;
    for (const PolicyTree& inherited : preset_.find(section)->children)
      for (const PolicyTree& from_file : rules->children)
        if (from_file.text_of("name") == inherited.text_of("name"))
          find_weakened_rule_settings(inherited, from_file);
  }

 private:
  // Returns whether the file's value is weaker than the value that the policy would otherwise have.
  [[nodiscard]] bool is_weaker_than_preset_value(const PolicyTree& from_file,
                                                 std::string_view inherited) const {
    const std::string_view value = from_file.value.text();
    if (!is_weaker(value, inherited)) return false;
    const bool is_weak_mode = is_one_of(value, {"off", "audit", "warn"});
    if (!is_weak_mode || file_.find("mode") == nullptr) return true;
    // The file's top-level `mode` already caps the inherited modes. For example, `lossMode: warn`
    // lowers nothing in a file with `mode: warn`.
    return is_weaker(value, file_.text_of("mode"));
  }

  // Warns of each setting in the file that lowers the inherited rule's mode or narrows its scope.
  void find_weakened_rule_settings(const PolicyTree& inherited, const PolicyTree& from_file) {
    const std::string file_name(checked_file_name(inherited));
    for (const PolicyTree& entry : from_file.children) {
      const bool is_lowered =
          entry.name() == "mode" && is_weaker_than_preset_value(entry, preset_.text_of("mode"));
      const std::string unchecked_scope =
          is_lowered ? "in all namespaces" : describe_unchecked_scope(entry, file_name);
      if (!unchecked_scope.empty())
        record_weakening(entry,
                         joined(std::vector{file_name, unchecked_scope}, " ") +
                             ", unless another rule checks it",
                         "to narrow or try only a limit, write namespaces or mode in that limit");
    }
  }

  void record_weakening(const PolicyTree& entry, const std::string& unguarded, const char* hint) {
    weakenings_.push_back(
        {&entry, "this weakens the preset, and leaves unguarded: " + unguarded, hint});
  }

  const PolicyTree& preset_;
  const PolicyTree& file_;
  std::vector<WeakenedSetting> weakenings_;
};

}  // namespace

void warn_of_weakened_preset(const PolicyTree& preset, const PolicyTree& file, LoadReport& report) {
  PresetComparison comparison(preset, file);
  comparison.find_weakened_protective_settings();
  comparison.find_dropped_recognized_charts();
  for (const char* section : {"tenants", "configs"}) comparison.find_weakened_rules(section);
  for (const auto& [entry, message, hint] : merge_audit_warnings(comparison.weakenings()))
    Location{.node = entry->key, .path = std::string(entry->name()), .report = &report}.warning(
        code::policy_weakens_preset, message, hint);
}

}  // namespace tempo_admission::policy
