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

// The values of modes, severities and switches. Of two values of one setting, the earlier is
// weaker.
bool is_weaker(std::string_view value, std::string_view than) {
  constexpr auto order = std::to_array<std::string_view>(
      {"off", "audit", "warn", "enforce", "warning", "error", "false", "true"});
  return !than.empty() && std::ranges::find(order, value) < std::ranges::find(order, than);
}

struct Safeguard {
  std::string_view section;  // empty for a key at the top
  std::string_view key;
  std::string_view implied;  // by a preset without the key
  std::string_view guards;
};

constexpr auto safeguards = std::to_array<Safeguard>({
    {"", "strictUpdates", "", "restarts, and updates that cannot be shown to be harmless"},
    {"", "lossMode", "enforce", "updates that lose traces"},
    {"", "workloadMode", "enforce", "workloads that would not start"},
    {"", "operatorMode", "warn", "TempoStacks and TempoMonolithics"},
    {"severity", code::change_loses_traces.code, "", "updates that lose traces"},
    {"recognize", "unlabelled", "", "ConfigMaps without Tempo's labels"},
});

const PolicyTree* entry_in(const PolicyTree& policy, std::string_view section,
                           std::string_view key) {
  const PolicyTree* holder = section.empty() ? &policy : policy.find(section);
  return holder == nullptr ? nullptr : holder->find(key);
}

// Of a list, or of one value.
std::vector<std::string_view> items_in(const PolicyTree& entry) {
  std::vector<std::string_view> items;
  for (const PolicyTree& item : entry.children) items.push_back(item.value.text());
  if (entry.is(yaml::NodeKind::scalar) && !is_left_empty(entry.value))
    items.push_back(entry.value.text());
  return items;
}

// Where this entry of a rule keeps it from checking `file`; empty if it narrows nothing.
std::string left_out_by(const PolicyTree& entry, std::string_view file) {
  constexpr std::size_t shown = 3;
  const auto items = items_in(entry);
  const std::string_view key = entry.name();
  if (items.empty() || is_one_of("*", items)) return {};
  if (key == "namespaces") return "in all namespaces but " + first_few(items, shown);
  if (key == "names") return "in all ConfigMaps but " + first_few(items, shown);
  if (is_one_of(key, {"chart", "selector", "skipWhenLabel"}))
    return "in the ConfigMaps that this " + std::string(key) + " leaves out";
  if (key == "operations" && !(is_one_of("CREATE", items) && is_one_of("UPDATE", items)))
    return "in all operations but " + joined(items);
  return is_one_of(key, {"key", "keys"}) && !is_one_of(file, items) ? "under that key" : "";
}

class PresetComparison {
 public:
  PresetComparison(const PolicyTree& preset, const PolicyTree& file, LoadReport& report)
      : preset_(preset), file_(file), report_(report) {}

  void compare_settings() const {
    for (const auto& [section, key, implied, guards] : safeguards) {
      const PolicyTree* own = entry_in(file_, section, key);
      const PolicyTree* inherited = entry_in(preset_, section, key);
      if (own != nullptr && lowers(*own, inherited != nullptr ? inherited->value.text() : implied))
        warn(*own, std::string(guards), "remove this setting to keep the preset's");
    }
    const PolicyTree* charts = entry_in(file_, "recognize", "charts");
    if (charts == nullptr) return;
    auto dropped = items_in(*entry_in(preset_, "recognize", "charts"));
    std::erase_if(dropped, [&](std::string_view one) { return is_one_of(one, items_in(*charts)); });
    if (!dropped.empty())
      warn(*charts, "renamed releases of " + joined(dropped),
           "the list replaces the preset's, so repeat these charts");
  }

  void compare_rules(std::string_view section) const {
    const PolicyTree* rules = file_.find(section);
    if (rules == nullptr) return;
    for (const PolicyTree& inherited : preset_.find(section)->children)
      for (const PolicyTree& own : rules->children)
        if (own.text_of("name") == inherited.text_of("name")) compare_rule(inherited, own);
  }

 private:
  void compare_rule(const PolicyTree& inherited, const PolicyTree& own) const {
    const PolicyTree* keys =
        inherited.find("key") != nullptr ? inherited.find("key") : inherited.find("keys");
    const std::string file(keys != nullptr ? items_in(*keys).front() : inherited.text_of("name"));
    const std::string_view mode =
        (inherited.find("mode") != nullptr ? inherited : preset_).text_of("mode");
    for (const PolicyTree& entry : own.children) {
      const bool is_lowered = entry.name() == "mode" && lowers(entry, mode);
      const std::string where = is_lowered ? "in all namespaces" : left_out_by(entry, file);
      if (!where.empty())
        warn(entry, joined(std::vector{file, where}, " ") + ", unless another rule checks it",
             "to narrow or try only a limit, write namespaces or mode in that limit");
    }
  }

  [[nodiscard]] bool lowers(const PolicyTree& own, std::string_view inherited) const {
    const std::string_view value = own.value.text();
    const bool is_under_ceiling = is_weaker(value, "enforce") && file_.find("mode") != nullptr;
    return is_weaker(value, inherited) &&
           (!is_under_ceiling || is_weaker(value, file_.text_of("mode")));
  }

  void warn(const PolicyTree& entry, const std::string& unguarded, const char* hint) const {
    Location{entry.key, std::string(entry.name()), &report_}.warning(
        code::policy_weakens_preset, "this weakens the preset, and leaves unguarded: " + unguarded,
        hint);
  }

  const PolicyTree& preset_;
  const PolicyTree& file_;
  LoadReport& report_;
};

}  // namespace

void warn_of_weakened_preset(const PolicyTree& preset, const PolicyTree& file, LoadReport& report) {
  const PresetComparison comparison(preset, file, report);
  comparison.compare_settings();
  for (const char* section : {"tenants", "configs"}) comparison.compare_rules(section);
}

}  // namespace tempo_admission::policy
