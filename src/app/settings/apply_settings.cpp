#include "app/settings/apply_settings.hpp"

#include <filesystem>
#include <optional>
#include <set>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

#include "app/chosen_policy.hpp"
#include "app/command.hpp"
#include "app/files/base_tree.hpp"
#include "app/output.hpp"
#include "app/policy_source.hpp"
#include "app/settings/settings.hpp"
#include "app/settings/settings_file.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::app {
namespace {

namespace fs = std::filesystem;
using FoundSettings = std::optional<SettingsFile>;

Result<FoundSettings, Lines> settings_in(const SettingsSearchRange& range) {
  const auto path = find_upwards(range, settings_file_name);
  if (!path) return FoundSettings();
  auto file = read_settings(*path, range.root);
  if (!file) return tl::unexpected(std::move(file.error()));
  return FoundSettings(*std::move(file));
}

void warn_of_unused_settings(const CheckCommand& command, const SettingsSearchRange& range) {
  const auto used = find_upwards(range, settings_file_name);
  std::set<std::string> warnings;
  for (const std::string& path : command.files)
    if (const auto own = find_upwards(search_range_from(deepest_common_directory({&path, 1})),
                                      settings_file_name);
        own && own != used)
      warnings.insert(path_from_working_directory(*own) +
                      " is not used, because some paths are outside its directory");
  const auto misnamed = find_upwards(range, fs::path(settings_file_name).replace_extension(".yml"));
  if (misnamed && !used)
    warnings.insert(path_from_working_directory(*misnamed) + " is not used; rename it to " +
                    std::string(settings_file_name));
  print_warnings({warnings.begin(), warnings.end()});
}

// Absolute patterns, which mean the same from every directory.
std::vector<std::string> patterns_below(const fs::path& directory, const Settings& settings) {
  std::string prefix;
  for (const char c : (directory / "").string()) {
    if (c == '*' || c == '?' || c == '[' || c == '\\') prefix += '\\';
    prefix += c;
  }
  std::vector<std::string> patterns;
  for (const std::string& pattern : settings.excluded) {
    const bool is_name = pattern.find('/') >= pattern.size() - 1;
    patterns.push_back(prefix +
                       (is_name ? "**/" + pattern : fs::path(pattern).lexically_normal().string()));
  }
  return patterns;
}

// `directory` is where the file is, or would be, among today's files.
void apply_gate(const SettingsFile& file, const fs::path& directory, CheckCommand& command) {
  const GivenSettings& given = command.settings.given;
  if (!given.fail_on) command.fail_on = file.settings.fail_on.value_or(command.fail_on);
  if (given.excluded) return;
  command.excluded = patterns_below(directory, file.settings);
  command.settings.excluded_in_base = patterns_below(file.path.parent_path(), file.settings);
}

Result<void> apply_version(const SettingsFile& file, CheckCommand& command) {
  const auto& version = file.settings.tempo_version;
  if (command.settings.given.tempo_version || !version) return {};
  command.policy.tempo_version_text = file.settings.tempo_version_text;
  command.policy.tempo_version_origin = path_from_working_directory(file.path) + ": tempo-version";
  if (!command.plans_upgrade) {
    command.policy.tempo_version = version;
    return {};
  }
  if (version->version >= command.upgrade_to.version)
    return failure("--upgrade: must be newer than the Tempo that runs now (" +
                   file.settings.tempo_version_text + " in " +
                   path_from_working_directory(file.path) + ')');
  command.options.tempo.upgraded_from = version->version;
  command.options.names_running_version = true;
  return {};
}

Result<void> apply_judging(const SettingsFile& file, CheckCommand& command) {
  command.settings.file = path_from_working_directory(file.path);
  if (!command.settings.given.policy && !file.settings.policy.empty()) {
    const auto policy = read_configured_policy(file);
    if (!policy) return tl::unexpected(policy.error());
    command.policy.source = policy->name;
  }
  return apply_version(file, command);
}

Lines changes_between(const FoundSettings& before, const FoundSettings& after,
                      const fs::path& place_before) {
  const std::string rule = "; fail-on and exclude are those of the base";
  if (!before && !after) return {};
  if (!before) return {"this change adds " + path_from_working_directory(after->path) + rule};
  if (!after) return {"this change removes " + path_from_working_directory(place_before) + rule};
  Lines changes;
  if (after->path != place_before)
    changes.push_back("this change replaces " + path_from_working_directory(place_before) +
                      " with " + path_from_working_directory(after->path) + rule);
  else if (after->text != before->text)
    changes.push_back("this change edits " + path_from_working_directory(after->path) + rule);
  const auto old = read_configured_policy(*before);
  const auto now = read_configured_policy(*after);
  if (now && (!old || old->yaml != now->yaml))
    changes.push_back("this change edits the policy " + now->name + "; the new policy is used");
  return changes;
}

// The roots of two repositories correspond even if the base lacks the directory that is searched.
fs::path place_today(const fs::path& file, const SettingsSearchRange& base,
                     const SettingsSearchRange& today) {
  if (file.parent_path() == base.root && base.is_in_git() && today.is_in_git())
    return today.root / settings_file_name;
  return (today.start / file.lexically_relative(base.start)).lexically_normal();
}

// Wrong settings in the base do not end the run, or no change could ever correct them.
void apply_base(const SettingsSearchRange& range, const SettingsSearchRange& today,
                const FoundSettings& after, CheckCommand& command) {
  const auto before = settings_in(range);
  if (!before) {
    command.settings.changes = {
        "the settings of the base are not valid, so fail-on and exclude "
        "have their defaults: " +
        before.error().front()};
    return;
  }
  fs::path place;
  if (const FoundSettings& file = *before) {
    place = place_today(file->path, range, today);
    apply_gate(*file, place.parent_path(), command);
    command.settings.tempo_version_in_base = file->settings.tempo_version;
  }
  command.settings.changes = changes_between(*before, after, place);
}

Result<SettingsSearchRange> range_of_base(CheckCommand command, const OpenBase& open_base) {
  const bool compares = !command.base.empty();
  if (!compares) command.base = command.settings.base;
  std::error_code ignored;
  if (!compares && !fs::is_directory(command.settings.base, ignored))
    return failure("--settings-base: " + in_quotes(command.settings.base) + " is not a directory");
  const fs::path top = deepest_common_directory(command.files);
  auto tree = open_base(command);
  if (!tree && !compares) {  // such paths as standard input cannot be compared, but have settings
    command.files = {top};
    tree = open_base(command);
  }
  if (!tree) return tl::unexpected(tree.error());
  return search_range_in_base(top, command.base, tree->name_of(top, BaseTree::Side::today));
}

}  // namespace

Result<void, Lines> apply_settings(CheckCommand& command, const OpenBase& open_base) {
  if (command.settings.is_ignored) return {};
  const SettingsSearchRange range = search_range_from(deepest_common_directory(command.files));
  warn_of_unused_settings(command, range);
  const auto found = settings_in(range);
  if (!found) return tl::unexpected(found.error());
  const FoundSettings& file = *found;
  if (const auto applied = file ? apply_judging(*file, command) : Result<void>(); !applied)
    return tl::unexpected(Lines{applied.error().message});
  if (command.base.empty() && command.settings.base.empty()) {
    if (file) apply_gate(*file, file->path.parent_path(), command);
    return {};
  }
  const auto in_base = range_of_base(command, open_base);
  if (!in_base) return tl::unexpected(Lines{in_base.error().message});
  apply_base(*in_base, range, file, command);
  return {};
}

CheckCommand with_settings_of_base(CheckCommand command) {
  const SettingsUse& settings = command.settings;
  if (!settings.given.excluded) command.excluded = settings.excluded_in_base;
  if (!settings.given.tempo_version)
    command.options.tempo.version = command.policy.tempo_version = settings.tempo_version_in_base;
  return command;
}

Result<std::optional<ReadyPolicy>, Lines> policy_for_base(const CheckCommand& command) {
  const PolicyChoice choice = with_settings_of_base(command).policy;
  if (choice.tempo_version == command.policy.tempo_version) return std::optional<ReadyPolicy>();
  auto loaded = load_chosen_policy(choice);
  if (!loaded) return tl::unexpected(std::move(loaded.error()));
  return std::optional(*std::move(loaded));
}

}  // namespace tempo_admission::app
