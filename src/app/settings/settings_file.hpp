// Finds and reads a repository's settings file. It never reads a file outside the repository.
#pragma once

#include <filesystem>
#include <optional>
#include <span>
#include <string>

#include "app/policy_source.hpp"
#include "app/settings/settings.hpp"
#include "tempo_admission/base/result.hpp"

namespace tempo_admission::app {

// The directories to search for settings: `start` and its parents up to `root`. Both are absolute.
struct SettingsSearchRange {
  std::filesystem::path start;
  std::filesystem::path root;

  [[nodiscard]] bool is_in_git() const;
};

// Returns the deepest directory that contains all of these files, directories and patterns. Piped
// input counts as a file in the working directory. Symlinks are not resolved.
[[nodiscard]] std::filesystem::path deepest_common_directory(std::span<const std::string> paths);

// Returns the range from `top` up to the root of its Git repository. Outside a repository, the
// range is only `top`.
[[nodiscard]] SettingsSearchRange settings_directories_up_to_git_root(
    const std::filesystem::path& top);

// Returns the directories to search for settings in `base`, an older copy of the current tree. The
// search starts at `base`/`relative_path`, the counterpart of the current directory `top`. It
// continues above `base` only while the directory names match those in the current tree, so that it
// never finds the current settings file. If `top` is outside Git, only the start directory is
// searched.
[[nodiscard]] SettingsSearchRange settings_directories_in_base(
    const std::filesystem::path& top, const std::filesystem::path& base,
    const std::filesystem::path& relative_path);

// Returns the nearest directory entry with this name, of any file type, or nullopt if there is
// none.
[[nodiscard]] std::optional<std::filesystem::path> find_upwards(const SettingsSearchRange& range,
                                                                const std::filesystem::path& name);

// Returns the path relative to the working directory. Adds "./" if the path could be mistaken for a
// preset or for standard input.
[[nodiscard]] std::string path_from_working_directory(const std::filesystem::path& file);

struct SettingsFile {
  std::filesystem::path path;
  std::filesystem::path root;
  std::string text;
  Settings settings;
};

// On failure, returns one line for each error, with its location.
[[nodiscard]] Result<SettingsFile, Lines> read_settings(const std::filesystem::path& file,
                                                        const std::filesystem::path& root);

// Reads the policy that the settings specify. The result's `name` is a valid argument for --policy.
// An error message includes the location of the setting.
[[nodiscard]] Result<PolicyText> read_configured_policy(const SettingsFile& file);

}  // namespace tempo_admission::app
