// Finds and reads a repository's settings, and never a file outside the repository.
#pragma once

#include <filesystem>
#include <optional>
#include <span>
#include <string>

#include "app/policy_source.hpp"
#include "app/settings/settings.hpp"
#include "tempo_admission/base/result.hpp"

namespace tempo_admission::app {

// Where settings are looked for: in `start`, and above it up to `root`. Both are absolute.
struct SettingsSearchRange {
  std::filesystem::path start;
  std::filesystem::path root;

  [[nodiscard]] bool is_in_git() const;
};

// The deepest directory that has all of these files, directories and patterns. What is piped counts
// as a file of the current directory. Links are not resolved.
[[nodiscard]] std::filesystem::path deepest_common_directory(std::span<const std::string> paths);

// Up to the root of the git repository. Outside one, it is only `top`.
[[nodiscard]] SettingsSearchRange search_range_from(const std::filesystem::path& top);

// The same in `base`, an older copy in which `top` has the path `name`. It goes above the base only
// through directories of the same names as today's, so it never arrives at today's settings.
// It is only that directory if today's files are outside git.
[[nodiscard]] SettingsSearchRange search_range_in_base(const std::filesystem::path& top,
                                                       const std::filesystem::path& base,
                                                       const std::filesystem::path& name);

// The nearest file of this name, whatever its type.
[[nodiscard]] std::optional<std::filesystem::path> find_upwards(const SettingsSearchRange& range,
                                                                const std::filesystem::path& name);

// A path from the current directory, which cannot be taken for a preset or for standard input.
[[nodiscard]] std::string path_from_working_directory(const std::filesystem::path& file);

struct SettingsFile {
  std::filesystem::path path;
  std::filesystem::path root;
  std::string text;
  Settings settings;
};

// Error: a line for each mistake, with its place.
[[nodiscard]] Result<SettingsFile, Lines> read_settings(const std::filesystem::path& file,
                                                        const std::filesystem::path& root);

// The policy that the file names; its name is what --policy takes. Error: one line with its place.
[[nodiscard]] Result<PolicyText> read_configured_policy(const SettingsFile& file);

}  // namespace tempo_admission::app
