#include "app/settings/settings_file.hpp"

#include <filesystem>
#include <optional>
#include <span>
#include <string>
#include <system_error>
#include <utility>

#include "app/files/repository_root.hpp"
#include "app/input_file.hpp"
#include "app/policy_source.hpp"
#include "app/settings/settings.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/base/words.hpp"

namespace tempo_admission::app {
namespace {

namespace fs = std::filesystem;

bool directory_has_entry(const fs::path& directory, const fs::path& name) {
  std::error_code ignored;
  return fs::exists(fs::symlink_status(directory / name, ignored));
}

// The result has no trailing slash, so that parent_path() returns the parent directory.
fs::path absolute_directory(const fs::path& path) {
  std::error_code ignored;
  return (fs::current_path(ignored) / path / "").lexically_normal().parent_path();
}

fs::path resolve_symlinks(const fs::path& directory) {
  std::error_code error;
  const fs::path real = fs::weakly_canonical(directory, error);
  return error ? directory : real;
}

fs::path directory_of_argument(const std::string& path) {
  std::error_code ignored;
  if (path == "-" || path == "/dev/stdin" || fs::is_fifo(path, ignored))
    return absolute_directory(".");
  if (fs::is_directory(path, ignored)) return absolute_directory(path);
  const auto wildcard = fs::exists(path, ignored) ? std::string::npos : path.find_first_of("*?[");
  return absolute_directory(fs::path(path.substr(0, wildcard)).parent_path());
}

// A missing file and a file outside the repository give the same error, so that the message does
// not reveal which files exist on the machine.
Result<PolicyText> read_policy_or_preset(const SettingsFile& file) {
  const std::string& policy_name = file.settings.policy;
  if (policy_name.starts_with(preset_prefix)) return read_policy_text(policy_name);
  const fs::path path = (file.path.parent_path() / policy_name).lexically_normal();
  if (policy_name.starts_with('/') || !is_file_in_repository(path, file.root))
    return failure("policy " + in_quotes(policy_name) +
                   " is not a file in the repository (write its path relative to this file)");
  return read_policy_text(path_from_working_directory(path), FileKind::regular);
}

}  // namespace

bool SettingsSearchRange::is_in_git() const {
  return directory_has_entry(root, ".git");
}

fs::path deepest_common_directory(std::span<const std::string> paths) {
  fs::path top = directory_of_argument(paths.empty() ? "." : paths.front());
  for (const std::string& path : paths) {
    const fs::path directory = directory_of_argument(path);
    while (!is_within(directory, top) && top.has_relative_path()) top = top.parent_path();
  }
  return top;
}

SettingsSearchRange settings_directories_up_to_git_root(const fs::path& top) {
  const fs::path start = resolve_symlinks(top);
  return {start, find_git_root(start).value_or(start)};
}

SettingsSearchRange settings_directories_in_base(const fs::path& top, const fs::path& base,
                                                 const fs::path& relative_path) {
  const fs::path base_directory = resolve_symlinks(absolute_directory(base));
  const fs::path start = absolute_directory(base_directory / relative_path);
  const SettingsSearchRange current_range = settings_directories_up_to_git_root(top);
  SettingsSearchRange range{start, start};
  if (!current_range.is_in_git()) return range;
  for (fs::path counterpart = current_range.start; range.root.has_relative_path();
       counterpart = counterpart.parent_path()) {
    const bool is_below_base =
        range.root != base_directory && is_within(range.root, base_directory);
    const bool has_matching_parent = counterpart != current_range.root &&
                                     is_within(counterpart, current_range.root) &&
                                     counterpart.filename() == range.root.filename();
    if (range.is_in_git() || !(is_below_base || has_matching_parent)) break;
    range.root = range.root.parent_path();
  }
  return range;
}

std::optional<fs::path> find_upwards(const SettingsSearchRange& range, const fs::path& name) {
  for (fs::path directory = range.start;; directory = directory.parent_path()) {
    if (directory_has_entry(directory, name)) return directory / name;
    if (directory == range.root || !directory.has_relative_path()) return std::nullopt;
  }
}

std::string path_from_working_directory(const fs::path& file) {
  const std::string name = file.lexically_proximate(absolute_directory("."));
  return name == "-" || name.starts_with(preset_prefix) ? "./" + name : name;
}

Result<SettingsFile, Lines> read_settings(const fs::path& file, const fs::path& root) {
  const std::string name = path_from_working_directory(file);
  if (!is_file_in_repository(file, root))
    return tl::unexpected(Lines{name + ": must be a regular file in the repository"});
  auto text = read_input(name, settings_limit_bytes, FileKind::regular);
  if (!text) return tl::unexpected(Lines{text.error().message});
  auto settings = parse_settings(*text);
  if (settings) return SettingsFile{file, root, *std::move(text), *std::move(settings)};
  Lines lines;
  for (const Diagnostic& error : settings.error()) lines.push_back(describe(name, error));
  return tl::unexpected(std::move(lines));
}

Result<PolicyText> read_configured_policy(const SettingsFile& file) {
  auto policy = read_policy_or_preset(file);
  if (policy) return policy;
  Diagnostic error;
  error.message = policy.error().message;
  error.position = file.settings.policy_position;
  return failure(describe(path_from_working_directory(file.path), error));
}

}  // namespace tempo_admission::app
