#include "app/files/missing_bases.hpp"

#include <algorithm>
#include <filesystem>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>
#include "app/command.hpp"
#include "app/files/file_search.hpp"
#include "app/files/repository_root.hpp"
#include "app/input_file.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/shell.hpp"
#include "tempo_admission/check/plan.hpp"
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/examine.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/kustomization.hpp"

namespace tempo_admission::app {
namespace {

namespace fs = std::filesystem;

using Paths = std::set<fs::path>;

std::optional<std::string> read_regular_file(const std::string& file) {
  auto contents = read_text(file, input_limit_bytes, FileKind::regular);
  return contents ? std::optional(std::move(contents->text)) : std::nullopt;
}

// Normalizes a path to the form that the file search uses, which has no trailing slash.
fs::path normalize_path(const fs::path& path) {
  const fs::path with_slash = (path / "").lexically_normal();
  return with_slash.has_filename() ? with_slash : with_slash.parent_path();
}

fs::path directory_of(const fs::path& file) {
  return normalize_path(file / "..");
}

fs::path absolute_path(const fs::path& path) {
  std::error_code ignored;
  return normalize_path(fs::absolute(path, ignored));
}

fs::path real_path(const fs::path& path) {
  std::error_code ignored;
  return normalize_path(fs::weakly_canonical(fs::absolute(path, ignored), ignored));
}

Paths paths_included_by(const fs::path& kustomization) {
  discovery::Documents documents(read_regular_file);
  Paths paths;
  for (const std::string& path : discovery::included_paths(kustomization, documents))
    if (!path.empty() && !path.starts_with('/'))
      paths.insert(normalize_path(kustomization.parent_path() / path));
  return paths;
}

// Returns the file that kustomize reads for `path`: the file itself, or the directory's
// kustomization. Returns nullopt if the repository has no such file, or if the path from `overlay`
// to it contains a symlink.
std::optional<fs::path> resolve_included_file(const fs::path& path, const fs::path& overlay,
                                              const fs::path& root) {
  const fs::path relative_path = absolute_path(path).lexically_relative(absolute_path(overlay));
  const fs::path path_without_links = normalize_path(real_path(overlay) / relative_path);
  if (real_path(path) != path_without_links) return std::nullopt;
  std::error_code ignored;
  const auto is_usable = [&](const fs::path& file) {
    return is_file_in_repository(file, root) && !fs::is_symlink(file, ignored);
  };
  if (is_usable(path)) return path;
  for (const std::string_view name : discovery::kustomization_names)
    if (is_usable(path / name)) return normalize_path(path / name);
  return std::nullopt;
}

// Returns whether the files contain a Tempo installation, or a file that seems to belong to Tempo
// but cannot be checked.
bool contains_tempo_installation(const std::vector<std::string>& files, const fs::path& root) {
  check::Planner planner("default");
  for (const std::string& file : files) {
    const NamedText text{file, read_regular_file(file).value_or("")};
    const std::string path = real_path(file).lexically_relative(root);
    // look_at() gets the search word "", which matches every file, so no file is filtered out.
    if (auto facts = check::look_at(text, path, discovery::Chosen::by_search, {""}))
      planner.add(*std::move(facts));
  }
  const check::Plan plan = planner.plan({files.begin(), files.end()}, read_regular_file);
  return !plan.installations.empty() || !plan.report.not_judged.empty();
}

// Formats the directories as shell arguments, omitting any that is inside another.
std::string format_directory_arguments(const Paths& directories) {
  ShellCommand arguments{};
  for (const fs::path& directory : directories) {
    const auto is_ancestor = [&](const fs::path& other) {
      const fs::path inner = absolute_path(directory);
      return inner != absolute_path(other) && is_within(inner, absolute_path(other));
    };
    if (std::ranges::none_of(directories, is_ancestor))
      arguments.add({path_argument(directory.native())});
  }
  return arguments.text();
}

class MissingBaseFinder {
 public:
  MissingBaseFinder(const CheckCommand& command, const FoundFiles& found_files)
      : command_(command), found_files_(found_files) {
    for (const FoundFile& file : found_files.files)
      if (file.is_named || file.root_size == 0)
        listed_files_.insert(normalize_path(file.name).native());
  }

  // Returns the directories of the kustomization's bases that contain Tempo but are not on the
  // command line. The result does not include the kustomization's own directory.
  Paths missing_base_directories_of(const fs::path& kustomization) {
    Paths missing;
    for (const fs::path& path : paths_included_by(kustomization)) {
      if (is_within_command_line_paths(path)) continue;
      const auto [cached, is_new] = missing_by_path_.try_emplace(path);
      if (is_new) cached->second = find_missing_base_directories(path, directory_of(kustomization));
      missing.insert(cached->second.begin(), cached->second.end());
    }
    return missing;
  }

 private:
  [[nodiscard]] bool is_within_command_line_paths(const fs::path& path) const {
    const std::string name = path == "." ? "" : path.native() + '/';
    for (auto end = name.size();; end = name.rfind('/', end - 2) + 1) {
      const auto rest = std::string_view(name).substr(end);
      if (rest.starts_with("../") || rest.starts_with('/')) break;
      if (found_files_.directories.contains(name.substr(0, end))) return true;
      if (end < 2) break;
    }
    return listed_files_.contains(path.native());
  }

  [[nodiscard]] bool is_excluded(const fs::path& path) const {
    return find_files({path}, Searched::nothing, command_.excluded).files.empty();
  }

  // Returns the files with objects that kustomize reads for `path`, following nested
  // kustomizations.
  [[nodiscard]] std::vector<std::string> collect_included_files(const fs::path& path,
                                                                const fs::path& overlay,
                                                                const fs::path& root) const {
    std::vector<std::string> files;
    Paths seen;
    for (Paths todo{path}; !todo.empty();) {
      const auto file = resolve_included_file(todo.extract(todo.begin()).value(), overlay, root);
      if (!file || is_excluded(*file) || !seen.insert(*file).second) continue;
      files.push_back(*file);
      if (discovery::is_kustomization(file->native())) todo.merge(paths_included_by(*file));
    }
    return files;
  }

  [[nodiscard]] Paths find_missing_base_directories(const fs::path& path,
                                                    const fs::path& overlay) const {
    const auto git_root = find_git_root(real_path(overlay));
    const fs::path root = git_root.value_or(real_path("."));
    if (!git_root && !is_within(real_path(path), root)) {
      const bool leaves_overlay = !is_within(absolute_path(path), absolute_path(overlay));
      return leaves_overlay && !is_excluded(path) ? Paths{path} : Paths();
    }
    const auto files = collect_included_files(path, overlay, root);
    Paths directories;
    for (const std::string& file : files)
      if (!is_within_command_line_paths(file)) directories.insert(directory_of(file));
    return !directories.empty() && contains_tempo_installation(files, root) ? directories : Paths();
  }

  const CheckCommand& command_;
  const FoundFiles& found_files_;
  std::set<std::string> listed_files_;  // given on the command line, by name or pattern
  std::map<fs::path, Paths> missing_by_path_;
};

}  // namespace

std::vector<Gap> missing_bases(const CheckCommand& command, const FoundFiles& found_files) {
  std::optional<MissingBaseFinder> finder;  // most searches have no kustomization
  std::vector<Gap> gaps;
  for (const FoundFile& file : found_files.files) {
    if (!discovery::is_kustomization(file.name)) continue;
    if (!finder) finder.emplace(command, found_files);
    Paths paths = finder->missing_base_directories_of(file.name);
    if (paths.empty()) continue;
    paths.insert(directory_of(file.name));
    gaps.push_back({.place = {file.name},
                    .reason = "builds on files outside the given paths; give all of these: " +
                              format_directory_arguments(paths),
                    .kind = GapKind::file});
  }
  return gaps;
}

}  // namespace tempo_admission::app
