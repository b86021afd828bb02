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
#include "tempo_admission/base/utf16.hpp"
#include "tempo_admission/check/plan.hpp"
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/examine.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/kustomization.hpp"

namespace tempo_admission::app {
namespace {

namespace fs = std::filesystem;

using Paths = std::set<fs::path>;

std::optional<std::string> text_of(const std::string& file) {
  const auto text = read_input(file, input_limit_bytes, FileKind::regular);
  return text ? std::optional(as_utf8(*text).value_or(*text)) : std::nullopt;
}

// As the search writes names: from the current directory, and without a slash at the end.
fs::path normal(const fs::path& path) {
  const fs::path with_slash = (path / "").lexically_normal();
  return with_slash.has_filename() ? with_slash : with_slash.parent_path();
}

fs::path directory_of(const fs::path& file) {
  return normal(file / "..");
}

fs::path absolute_path(const fs::path& path) {
  std::error_code ignored;
  return normal(fs::absolute(path, ignored));
}

fs::path real_path(const fs::path& path) {
  std::error_code ignored;
  return normal(fs::weakly_canonical(fs::absolute(path, ignored), ignored));
}

Paths included_by(const fs::path& kustomization) {
  discovery::Documents documents(text_of);
  Paths paths;
  for (const std::string& path : discovery::included_paths(kustomization, documents))
    if (!path.empty() && !path.starts_with('/'))
      paths.insert(normal(kustomization.parent_path() / path));
  return paths;
}

// The file that kustomize reads for the path, unless a link is on the way from the overlay.
std::optional<fs::path> file_for(const fs::path& path, const fs::path& overlay,
                                 const fs::path& root) {
  const fs::path way = absolute_path(path).lexically_relative(absolute_path(overlay));
  const fs::path straight = normal(real_path(overlay) / way);
  if (real_path(path) != straight) return std::nullopt;
  std::error_code ignored;
  const auto is_usable = [&](const fs::path& file) {
    return is_file_in_repository(file, root) && !fs::is_symlink(file, ignored);
  };
  if (is_usable(path)) return path;
  for (const std::string_view name : discovery::kustomization_names)
    if (is_usable(path / name)) return normal(path / name);
  return std::nullopt;
}

// Whether a search of just these files would report anything.
bool has_tempo(const std::vector<std::string>& files, const fs::path& root) {
  check::Planner planner("default");
  for (const std::string& file : files) {
    const NamedText text{file, text_of(file).value_or("")};
    const std::string path = real_path(file).lexically_relative(root);
    // An empty word is in every text.
    if (auto facts = check::look_at(text, path, discovery::Chosen::by_search, {""}))
      planner.add(*std::move(facts));
  }
  const check::Plan plan = planner.plan({files.begin(), files.end()}, text_of);
  return !plan.installations.empty() || !plan.report.not_judged.empty();
}

// Leaves out the directories that are in another one.
std::string as_arguments(const Paths& directories) {
  ShellCommand words{};
  for (const fs::path& directory : directories) {
    const auto is_above = [&](const fs::path& other) {
      const fs::path inner = absolute_path(directory);
      return inner != absolute_path(other) && is_within(inner, absolute_path(other));
    };
    if (std::ranges::none_of(directories, is_above)) words.add({path_argument(directory.native())});
  }
  return words.text();
}

class Bases {
 public:
  Bases(const CheckCommand& command, const FoundFiles& found) : command_(command), found_(found) {
    for (const FoundFile& file : found.files)
      if (file.is_named || file.root_size == 0) files_.insert(normal(file.name).native());
  }

  // The directories to give besides the kustomization's own; none if it lacks nothing of Tempo's.
  Paths lacked_by(const fs::path& kustomization) {
    Paths lacked;
    for (const fs::path& path : included_by(kustomization)) {
      if (is_given(path)) continue;
      const auto [known, is_new] = behind_.try_emplace(path);
      if (is_new) known->second = behind(path, directory_of(kustomization));
      lacked.insert(known->second.begin(), known->second.end());
    }
    return lacked;
  }

 private:
  [[nodiscard]] bool is_given(const fs::path& path) const {
    const std::string name = path == "." ? "" : path.native() + '/';
    for (auto end = name.size();; end = name.rfind('/', end - 2) + 1) {
      const auto rest = std::string_view(name).substr(end);
      if (rest.starts_with("../") || rest.starts_with('/')) break;
      if (found_.directories.contains(name.substr(0, end))) return true;
      if (end < 2) break;
    }
    return files_.contains(path.native());
  }

  [[nodiscard]] bool is_excluded(const fs::path& path) const {
    return find_files({path}, Searched::nothing, command_.excluded).files.empty();
  }

  // All files that kustomize reads for the path, as far as they give objects.
  [[nodiscard]] std::vector<std::string> files_behind(const fs::path& path, const fs::path& overlay,
                                                      const fs::path& root) const {
    std::vector<std::string> files;
    Paths seen;
    for (Paths todo{path}; !todo.empty();) {
      const auto file = file_for(todo.extract(todo.begin()).value(), overlay, root);
      if (!file || is_excluded(*file) || !seen.insert(*file).second) continue;
      files.push_back(*file);
      if (discovery::is_kustomization(file->native())) todo.merge(included_by(*file));
    }
    return files;
  }

  [[nodiscard]] Paths behind(const fs::path& path, const fs::path& overlay) const {
    const auto git = find_git_root(real_path(overlay));
    const fs::path root = git.value_or(real_path("."));
    if (!git && !is_within(real_path(path), root)) {
      const bool leads_up = !is_within(absolute_path(path), absolute_path(overlay));
      return leads_up && !is_excluded(path) ? Paths{path} : Paths();
    }
    const auto files = files_behind(path, overlay, root);
    Paths directories;
    for (const std::string& file : files)
      if (!is_given(file)) directories.insert(directory_of(file));
    return !directories.empty() && has_tempo(files, root) ? directories : Paths();
  }

  const CheckCommand& command_;
  const FoundFiles& found_;
  std::set<std::string> files_;  // that were named or matched
  std::map<fs::path, Paths> behind_;
};

}  // namespace

std::vector<Gap> missing_bases(const CheckCommand& command, const FoundFiles& found) {
  std::optional<Bases> bases;  // most searches have no kustomization
  std::vector<Gap> gaps;
  for (const FoundFile& file : found.files) {
    if (!discovery::is_kustomization(file.name)) continue;
    if (!bases) bases.emplace(command, found);
    Paths paths = bases->lacked_by(file.name);
    if (paths.empty()) continue;
    paths.insert(directory_of(file.name));
    gaps.push_back({.place = {file.name},
                    .reason = "builds on files outside the given paths; give all of these: " +
                              as_arguments(paths),
                    .kind = GapKind::file});
  }
  return gaps;
}

}  // namespace tempo_admission::app
