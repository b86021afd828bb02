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

Result<FoundSettings, Lines> find_and_read_settings(const SettingsSearchRange& range) {
  const auto path = find_upwards(range, settings_file_name);
  if (!path) return FoundSettings();
  auto file = read_settings(*path, range.root);
  if (!file) return tl::unexpected(std::move(file.error()));
  return FoundSettings(*std::move(file));
}

void warn_about_unused_settings(const CheckCommand& command, const SettingsSearchRange& range) {
  const auto used = find_upwards(range, settings_file_name);
  std::set<std::string> warnings;
  for (const std::string& path : command.files)
    if (const auto nearest =
            find_upwards(settings_directories_up_to_git_root(deepest_common_directory({&path, 1})),
                         settings_file_name);
        nearest && nearest != used)
      warnings.insert(path_from_working_directory(*nearest) +
                      " is not used, because some paths are outside its directory");
  const auto misnamed = find_upwards(range, fs::path(settings_file_name).replace_extension(".yml"));
  if (misnamed && !used)
    warnings.insert(path_from_working_directory(*misnamed) + " is not used; rename it to " +
                    std::string(settings_file_name));
  print_warnings({warnings.begin(), warnings.end()});
}

// Anchors the exclude patterns at `directory`, so that they match the same files from any working
// directory.
std::vector<std::string> absolute_exclude_patterns(const fs::path& directory,
                                                   const Settings& settings) {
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

// Applies `fail-on` and `exclude`, unless flags have set them. The exclude patterns are anchored at
// `directory`, which is in the current tree even if `file` was read from --base.
void apply_fail_on_and_excludes(const SettingsFile& file, const fs::path& directory,
                                CheckCommand& command) {
  const GivenSettings& set_by_flags = command.settings.given;
  if (!set_by_flags.fail_on) command.fail_on = file.settings.fail_on.value_or(command.fail_on);
  if (set_by_flags.excluded) return;
  command.excluded = absolute_exclude_patterns(directory, file.settings);
  command.settings.excluded_in_base =
      absolute_exclude_patterns(file.path.parent_path(), file.settings);
}

Result<void> apply_tempo_version(const SettingsFile& file, CheckCommand& command) {
  const auto& version = file.settings.tempo_version;
  if (command.settings.given.tempo_version || !version) return {};
  command.policy.tempo_version_text = file.settings.tempo_version_text;
  command.policy.tempo_version_origin = path_from_working_directory(file.path) + ": tempo-version";
  if (!command.plans_upgrade) {
    command.policy.tempo_version = version;
    return {};
  }
  if (version->release >= command.upgrade_to.release)
    return failure("--upgrade: must be newer than the Tempo that runs now (" +
                   file.settings.tempo_version_text + " in " +
                   path_from_working_directory(file.path) + ')');
  command.options.tempo.upgraded_from = version->version;
  command.options.names_running_version = true;
  return {};
}

Result<void> apply_policy_and_version(const SettingsFile& file, CheckCommand& command) {
  command.settings.file = path_from_working_directory(file.path);
  if (!command.settings.given.policy && !file.settings.policy.empty()) {
    const auto policy = read_configured_policy(file);
    if (!policy) return tl::unexpected(policy.error());
    command.policy.source = policy->name;
  }
  return apply_tempo_version(file, command);
}

Lines describe_settings_changes(const FoundSettings& before, const FoundSettings& after,
                                const fs::path& old_path) {
  const std::string suffix = "; fail-on and exclude are those of the base";
  if (!before && !after) return {};
  if (!before) return {"this change adds " + path_from_working_directory(after->path) + suffix};
  if (!after) return {"this change removes " + path_from_working_directory(old_path) + suffix};
  Lines changes;
  if (after->path != old_path)
    changes.push_back("this change replaces " + path_from_working_directory(old_path) + " with " +
                      path_from_working_directory(after->path) + suffix);
  else if (after->text != before->text)
    changes.push_back("this change edits " + path_from_working_directory(after->path) + suffix);
  const auto old_policy = read_configured_policy(*before);
  const auto new_policy = read_configured_policy(*after);
  if (new_policy && (!old_policy || old_policy->yaml != new_policy->yaml))
    changes.push_back("this change edits the policy " + new_policy->name +
                      "; the new policy is used");
  return changes;
}

// Maps `file`, the settings file in --base, to the same location in the current tree. A file at the
// root of the base's repository always maps to the root of the current repository, even if the base
// lacks the directory that is being checked.
fs::path map_base_path_to_current_tree(const fs::path& file, const SettingsSearchRange& base_range,
                                       const SettingsSearchRange& current_range) {
  if (file.parent_path() == base_range.root && base_range.is_in_git() && current_range.is_in_git())
    return current_range.root / settings_file_name;
  return (current_range.start / file.lexically_relative(base_range.start)).lexically_normal();
}

// Applies `fail-on` and `exclude` from the settings file in --base, and records how the change
// modifies the settings. An invalid file in the base does not fail the run, because otherwise the
// change that fixes it could never pass.
void apply_base_settings(const SettingsSearchRange& base_range,
                         const SettingsSearchRange& current_range, const FoundSettings& after,
                         CheckCommand& command) {
  const auto before = find_and_read_settings(base_range);
  if (!before) {
    command.settings.changes = {
        "the settings of the base are not valid, so fail-on and exclude "
        "have their defaults: " +
        before.error().front()};
    return;
  }
  fs::path old_path;
  if (const FoundSettings& file = *before) {
    old_path = map_base_path_to_current_tree(file->path, base_range, current_range);
    apply_fail_on_and_excludes(*file, old_path.parent_path(), command);
    command.settings.tempo_version_in_base = file->settings.tempo_version;
  }
  command.settings.changes = describe_settings_changes(*before, after, old_path);
}

Result<SettingsSearchRange> find_settings_directories_in_base(CheckCommand command,
                                                              const OpenBase& open_base) {
  const bool is_comparing = !command.base.empty();
  if (!is_comparing) command.base = command.settings.base;
  std::error_code ignored;
  if (!is_comparing && !fs::is_directory(command.settings.base, ignored))
    return failure("--settings-base: " + in_quotes(command.settings.base) + " is not a directory");
  const fs::path top = deepest_common_directory(command.files);
  auto tree = open_base(command);
  // The base's settings apply even to input that has no counterpart in the base, such as standard
  // input. So retry with the directory that contains the input.
  if (!tree && !is_comparing) {
    command.files = {top};
    tree = open_base(command);
  }
  if (!tree) return tl::unexpected(tree.error());
  return settings_directories_in_base(top, command.base, tree->name_of(top, BaseTree::Side::today));
}

}  // namespace

Result<void, Lines> apply_settings(CheckCommand& command, const OpenBase& open_base) {
  if (command.settings.is_ignored) return {};
  const SettingsSearchRange range =
      settings_directories_up_to_git_root(deepest_common_directory(command.files));
  warn_about_unused_settings(command, range);
  const auto settings_file = find_and_read_settings(range);
  if (!settings_file) return tl::unexpected(settings_file.error());
  const FoundSettings& file = *settings_file;
  if (const auto applied = file ? apply_policy_and_version(*file, command) : Result<void>();
      !applied)
    return tl::unexpected(Lines{applied.error().message});
  if (command.base.empty() && command.settings.base.empty()) {
    if (file) apply_fail_on_and_excludes(*file, file->path.parent_path(), command);
    return {};
  }
  const auto base_range = find_settings_directories_in_base(command, open_base);
  if (!base_range) return tl::unexpected(Lines{base_range.error().message});
  apply_base_settings(*base_range, range, file, command);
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
