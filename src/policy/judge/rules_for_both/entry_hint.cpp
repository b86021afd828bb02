#include "policy/judge/rules_for_both/entry_hint.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "policy/judge/rules_for_both/completed_entry.hpp"
#include "policy/judge/rules_for_both/lifted_caps.hpp"
#include "policy/judge/rules_for_both/lost_settings.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/tempo/entry_text.hpp"
#include "tempo_admission/tempo/overrides.hpp"
#include "tempo_admission/tempo/secret.hpp"
#include "tempo_admission/tempo/settings.hpp"

namespace tempo_admission::policy {
namespace {

// These complete "set 'x' ...", in the order of ValueSource.
constexpr std::array source_phrases = {"as before", "as in the entry '*'",
                                       "as in overrides.defaults", "to Tempo's default",
                                       "to what the policy allows"};

std::string quoted_path(std::string_view path, const EntryHintOptions& options) {
  return in_quotes(tempo::path_in_entry(path, options.format));
}

bool would_tempo_run_with(const std::string& entry, const EntryHintOptions& options) {
  tempo::OverridesSettings settings{options.version.process()};
  settings.legacy_overrides = true;
  const std::string file = "overrides:\n  " + entry + '\n';
  return tempo::judge_overrides_of_any(file, settings, options.version.other_versions).tempo_runs !=
         false;
}

std::optional<std::string> entry_to_paste(const CompletedEntry& completed,
                                          const EntryHintOptions& options) {
  if (!options.may_print_entry || !completed.is_admissible) return std::nullopt;
  auto entry = tempo::printable_entry(completed.entry, options.format);
  // A name that looks like a credential would be redacted, and the entry would be another tenant's.
  const bool is_usable = entry && entry->size() <= options.max_entry_bytes &&
                         tempo::without_credentials(*entry) == *entry &&
                         would_tempo_run_with(*entry, options);
  return is_usable ? entry : std::nullopt;
}

// Returns a list such as "'a', 'b' as in overrides.defaults, and 'c' to 5". It has only the values
// that come from Tempo or from the policy.
std::string list_of_settings(std::span<const LostSetting> settings,
                             const EntryHintOptions& options) {
  std::map<ValueSource, std::vector<std::string>> names_by_source;
  std::vector<std::string> with_values;
  for (const LostSetting& setting : settings) {
    const std::string name = quoted_path(setting.field.path, options);
    const auto value = tempo::printable_value(setting.field);
    if (value && setting.source >= ValueSource::built_in)
      with_values.push_back(name + " to " + *value);
    else
      names_by_source[setting.source].push_back(name);
  }
  std::vector<std::string> groups;
  groups.reserve(names_by_source.size() + 1);
  for (const auto& [source, names] : names_by_source)
    groups.push_back(joined(names) + ' ' + source_phrases.at(static_cast<std::size_t>(source)));
  if (!with_values.empty()) groups.push_back(joined(with_values));
  return joined(groups, ", and ");
}

void add_clauses_that_name_settings(const CompletedEntry& completed,
                                    const EntryHintOptions& options,
                                    std::vector<std::string>& clauses) {
  constexpr std::size_t max_bytes_in_first_line = 100;
  std::vector<LostSetting> caps;
  std::vector<LostSetting> others;
  for (const LostSetting& setting : completed.added)
    (options.names_caps_first && is_one_of(setting.field.path, built_in_caps) ? caps : others)
        .push_back(setting);
  const std::string condition = completed.has_unchecked_value ? ", within the policy's limits" : "";
  if (!caps.empty()) clauses.push_back("set " + list_of_settings(caps, options) + condition);
  if (others.empty()) return;
  const auto is_default = [](const LostSetting& setting) {
    return setting.source == ValueSource::defaults;
  };
  const std::string verb = caps.empty() ? "set " : "also set ";
  const std::string list = list_of_settings(others, options);
  const std::string command = options.may_print_entry && std::ranges::any_of(others, is_default)
                                  ? " (check --fix --keep-defaults copies the defaults)"
                                  : "";
  if (clauses.empty() && list.size() + condition.size() + command.size() <= max_bytes_in_first_line)
    clauses.push_back(verb + list + condition + command);
  else
    clauses.push_back(verb + "the following" + condition + command + ":\n" + list);
}

}  // namespace

std::string entry_hint(const CompletedEntry& completed, const EntryHintOptions& options) {
  std::vector<std::string> clauses;
  clauses.reserve(completed.left_out.size());
  for (const auto& [path, reason] : completed.left_out)
    clauses.push_back("leave out " + quoted_path(path, options) + ", because " + reason);
  if (completed.added.empty()) return joined(clauses, "; ");
  if (options.may_lack_defaults)
    clauses.emplace_back("the entry also needs whatever overrides.defaults sets");
  if (const auto entry = entry_to_paste(completed, options)) {
    std::string credentials;
    for (const LostSetting& setting : completed.added)
      if (setting.is_credential)
        credentials += ", and copy " + quoted_path(setting.field.path, options) + " into it";
    clauses.push_back("replace the entry with the following" + credentials + ":\n" + *entry);
    return joined(clauses, "; ");
  }
  add_clauses_that_name_settings(completed, options, clauses);
  return joined(clauses, "; ");
}

}  // namespace tempo_admission::policy
