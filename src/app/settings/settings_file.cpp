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

bool has_entry(const fs::path& directory, const fs::path& name) {
  std::error_code ignored;
  return fs::exists(fs::symlink_status(directory / name, ignored));
}

// Without a slash at its end, so that parent_path() is the directory above.
fs::path absolute_directory(const fs::path& path) {
  std::error_code ignored;
  return (fs::current_path(ignored) / path / "").lexically_normal().parent_path();
}

fs::path without_links(const fs::path& directory) {
  std::error_code error;
  const fs::path real = fs::weakly_canonical(directory, error);
  return error ? directory : real;
}

fs::path directory_of_path(const std::string& path) {
  std::error_code ignored;
  if (path == "-" || path == "/dev/stdin" || fs::is_fifo(path, ignored))
    return absolute_directory(".");
  if (fs::is_directory(path, ignored)) return absolute_directory(path);
  const auto wildcard = fs::exists(path, ignored) ? std::string::npos : path.find_first_of("*?[");
  return absolute_directory(fs::path(path.substr(0, wildcard)).parent_path());
}

// A missing file gets the same answer as one outside, so no answer tells what the machine has.
Result<PolicyText> read_policy_of(const SettingsFile& file) {
  const std::string& written = file.settings.policy;
  if (written.starts_with(preset_prefix)) return read_policy_text(written);
  const fs::path path = (file.path.parent_path() / written).lexically_normal();
  if (written.starts_with('/') || !is_file_in_repository(path, file.root))
    return failure("policy " + in_quotes(written) +
                   " is not a file in the repository (write its path relative to this file)");
  return read_policy_text(path_from_working_directory(path), FileKind::regular);
}

}  // namespace

bool SettingsSearchRange::is_in_git() const {
  return has_entry(root, ".git");
}

fs::path deepest_common_directory(std::span<const std::string> paths) {
  fs::path top = directory_of_path(paths.empty() ? "." : paths.front());
  for (const std::string& path : paths) {
    const fs::path directory = directory_of_path(path);
    while (!is_within(directory, top) && top.has_relative_path()) top = top.parent_path();
  }
  return top;
}

SettingsSearchRange search_range_from(const fs::path& top) {
  const fs::path start = without_links(top);
  return {start, find_git_root(start).value_or(start)};
}

SettingsSearchRange search_range_in_base(const fs::path& top, const fs::path& base,
                                         const fs::path& name) {
  const fs::path copy = without_links(absolute_directory(base));
  const fs::path start = absolute_directory(copy / name);
  const SettingsSearchRange today = search_range_from(top);
  SettingsSearchRange range{start, start};
  if (!today.is_in_git()) return range;
  for (fs::path twin = today.start; range.root.has_relative_path(); twin = twin.parent_path()) {
    const bool is_below_copy = range.root != copy && is_within(range.root, copy);
    const bool has_twin_above = twin != today.root && is_within(twin, today.root) &&
                                twin.filename() == range.root.filename();
    if (range.is_in_git() || !(is_below_copy || has_twin_above)) break;
    range.root = range.root.parent_path();
  }
  return range;
}

std::optional<fs::path> find_upwards(const SettingsSearchRange& range, const fs::path& name) {
  for (fs::path directory = range.start;; directory = directory.parent_path()) {
    if (has_entry(directory, name)) return directory / name;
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
  auto policy = read_policy_of(file);
  if (policy) return policy;
  Diagnostic error;
  error.message = policy.error().message;
  error.position = file.settings.policy_position;
  return failure(describe(path_from_working_directory(file.path), error));
}

}  // namespace tempo_admission::app
