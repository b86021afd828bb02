// Warns where a policy file checks less than the preset (a built-in policy) that it extends. For
// example, a user adds `namespaces: [shop]` to a preset's rule in order to try a limit there, and
// thereby turns the whole rule off everywhere else.
//
// A setting is "inherited" if it comes from the preset, and "written" if it comes from the file. A
// PolicyTree is a YAML node of either policy.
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
// weak to strong. An empty `than` means that the setting is absent, and nothing is weaker.
bool is_weaker(std::string_view value, std::string_view than) {
  constexpr auto order = std::to_array<std::string_view>(
      {"off", "audit", "warn", "enforce", "warning", "error", "false", "true"});
  return !than.empty() && std::ranges::find(order, value) < std::ranges::find(order, than);
}

// A safeguard is a setting that must not be lowered without a warning.
struct Safeguard {
  std::string_view section;  // This is empty for a key at the top of the policy.
  std::string_view key;
  // A preset without the key has this value. With "", such a preset has nothing to lower.
  std::string_view default_value;
  // The warning says that lowering the setting leaves these things unguarded.
  std::string_view guards;
};

constexpr auto safeguards = std::to_array<Safeguard>({
    {.section = "",
     .key = "strictUpdates",
     .default_value = "",
     .guards = "restarts, and updates that cannot be shown to be harmless"},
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
     .default_value = "warn",
     .guards = "TempoStacks and TempoMonolithics"},
    {.section = "severity",
     .key = code::change_loses_traces.code,
     .default_value = "",
     .guards = "updates that lose traces"},
    {.section = "recognize",
     .key = "unlabelled",
     .default_value = "",
     .guards = "ConfigMaps without Tempo's labels"},
});

const PolicyTree* entry_in(const PolicyTree& policy, std::string_view section,
                           std::string_view key) {
  const PolicyTree* parent = section.empty() ? &policy : policy.find(section);
  return parent == nullptr ? nullptr : parent->find(key);
}

// Returns the texts of a list's items. A single value counts as a list of one.
std::vector<std::string_view> items_in(const PolicyTree& entry) {
  std::vector<std::string_view> items;
  for (const PolicyTree& item : entry.children) items.push_back(item.value.text());
  if (entry.is(yaml::NodeKind::scalar) && !is_left_empty(entry.value))
    items.push_back(entry.value.text());
  return items;
}

// A rule checks one file in ConfigMaps, such as overrides.yaml. `entry` is a setting that may
// narrow the rule, such as `namespaces: [shop]`. Returns where the file then goes unchecked, such
// as "in all namespaces but shop". Returns "" if the setting narrows nothing.
std::string left_out_by(const PolicyTree& entry, std::string_view file_name) {
  constexpr std::size_t max_shown = 3;
  const auto items = items_in(entry);
  const std::string_view key = entry.name();
  if (items.empty() || is_one_of("*", items)) return std::string();
  if (key == "namespaces") return "in all namespaces but " + first_few(items, max_shown);
  if (key == "names") return "in all ConfigMaps but " + first_few(items, max_shown);
  if (is_one_of(key, {"chart", "selector", "skipWhenLabel"}))
    return "in the ConfigMaps that this " + std::string(key) + " leaves out";
  if (key == "operations" && !(is_one_of("CREATE", items) && is_one_of("UPDATE", items)))
    return "in all operations but " + joined(items);
  // `key` and `keys` name the files to check, and replace the inherited name.
  const bool drops_file = is_one_of(key, {"key", "keys"}) && !is_one_of(file_name, items);
  return drops_file ? "under that key" : "";
}

// Returns the first file that the rule names, such as overrides.yaml, or else the rule's own name.
std::string_view checked_file_name(const PolicyTree& rule) {
  for (const char* spelling : {"key", "keys"})
    if (const PolicyTree* keys = rule.find(spelling)) return items_in(*keys).front();
  return rule.text_of("name");
}

struct WeakenedSetting {
  const PolicyTree* entry = nullptr;
  std::string message;
  const char* hint = "";

  [[nodiscard]] bool audits() const { return entry->value.text() == "audit"; }
};

// Whoever sets several checks to audit has made one decision, and gets one warning.
std::vector<WeakenedSetting> with_audits_joined(std::vector<WeakenedSetting> settings) {
  const auto count = std::ranges::count_if(settings, &WeakenedSetting::audits);
  if (count < 2) return settings;
  const PolicyTree* first = std::ranges::find_if(settings, &WeakenedSetting::audits)->entry;
  std::erase_if(settings, [](const WeakenedSetting& setting) { return setting.audits(); });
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

  void compare_safeguards() {
    for (const auto& [section, key, default_value, guards] : safeguards) {
      const PolicyTree* written = entry_in(file_, section, key);
      const PolicyTree* inherited = entry_in(preset_, section, key);
      if (written != nullptr &&
          lowers(*written, inherited != nullptr ? inherited->value.text() : default_value))
        warn(*written, std::string(guards), "remove this setting to keep the preset's");
    }
  }

  // Rules find Tempo's objects by the label app.kubernetes.io/name=tempo. A Helm release that is
  // renamed with `nameOverride` lacks that label, and is found only if `recognize.charts` lists its
  // chart. Warns of the inherited charts that the written list drops.
  void compare_recognized_charts() {
    const PolicyTree* charts = entry_in(file_, "recognize", "charts");
    if (charts == nullptr) return;
    auto dropped = items_in(*entry_in(preset_, "recognize", "charts"));
    std::erase_if(dropped,
                  [&](std::string_view chart) { return is_one_of(chart, items_in(*charts)); });
    if (!dropped.empty())
      warn(*charts, "renamed releases of " + joined(dropped),
           "the list replaces the preset's, so repeat these charts");
  }

  // Compares each written rule with the inherited rule of the same name, which it changes.
  void compare_rules(std::string_view section) {
    const PolicyTree* rules = file_.find(section);
    if (rules == nullptr) return;
    for (const PolicyTree& inherited : preset_.find(section)->children)
      for (const PolicyTree& written : rules->children)
        if (written.text_of("name") == inherited.text_of("name")) compare_rule(inherited, written);
  }

 private:
  // Returns whether the written value is weaker than what the policy would have without it.
  [[nodiscard]] bool lowers(const PolicyTree& written, std::string_view inherited) const {
    const std::string_view value = written.value.text();
    if (!is_weaker(value, inherited)) return false;
    const bool is_weak_mode = is_one_of(value, {"off", "audit", "warn"});
    if (!is_weak_mode || file_.find("mode") == nullptr) return true;
    // The file's top-level `mode` already caps the inherited modes. For example, `lossMode: warn`
    // lowers nothing in a file with `mode: warn`.
    return is_weaker(value, file_.text_of("mode"));
  }

  // Warns of each written setting that lowers the inherited rule's mode or narrows what it selects.
  void compare_rule(const PolicyTree& inherited, const PolicyTree& written) {
    const std::string file_name(checked_file_name(inherited));
    const std::string_view inherited_mode =
        inherited.find("mode") != nullptr ? inherited.text_of("mode") : preset_.text_of("mode");
    for (const PolicyTree& entry : written.children) {
      const bool is_lowered = entry.name() == "mode" && lowers(entry, inherited_mode);
      const std::string where = is_lowered ? "in all namespaces" : left_out_by(entry, file_name);
      if (!where.empty())
        warn(entry, joined(std::vector{file_name, where}, " ") + ", unless another rule checks it",
             "to narrow or try only a limit, write namespaces or mode in that limit");
    }
  }

  void warn(const PolicyTree& entry, const std::string& unguarded, const char* hint) {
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
  comparison.compare_safeguards();
  comparison.compare_recognized_charts();
  for (const char* section : {"tenants", "configs"}) comparison.compare_rules(section);
  for (const auto& [entry, message, hint] : with_audits_joined(comparison.weakenings()))
    Location{.node = entry->key, .path = std::string(entry->name()), .report = &report}.warning(
        code::policy_weakens_preset, message, hint);
}

}  // namespace tempo_admission::policy
