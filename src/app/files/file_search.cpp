#include "app/files/file_search.hpp"

#include <dirent.h>
#include <fnmatch.h>
#include <sys/stat.h>

#include <cerrno>
#include <filesystem>
#include <system_error>

#include <algorithm>
#include <array>
#include <memory>
#include <optional>
#include <set>
#include <string_view>
#include <utility>
#include "app/input_file.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/discovery/file_facts.hpp"

namespace tempo_admission::app {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view wildcards = "*?[";

// The hidden files and directories that say what CI or a development container runs.
constexpr auto hidden_pipelines = std::to_array<std::string_view>(
    {".buildkite", ".circleci", ".devcontainer", ".drone.yml", ".forgejo/workflows",
     ".gitea/workflows", ".github/workflows", ".gitlab-ci.yml", ".tekton", ".travis.yml",
     ".woodpecker", ".woodpecker.yaml", ".woodpecker.yml"});

// A hidden folder with such a word in its name may deploy something, as .docker and .k8s-local do.
// No other one is entered, so caches such as .venv and .terraform cost no time.
constexpr auto hidden_deployments = std::to_array<std::string_view>(
    {"ansible",     "argo",      "argocd",      "chart",          "charts",    "ci",
     "cicd",        "compose",   "container",   "containers",     "deploy",    "deployment",
     "deployments", "dev",       "development", "devops",         "docker",    "flux",
     "gitops",      "helm",      "infra",       "infrastructure", "k8s",       "kubernetes",
     "kustomize",   "manifests", "monitoring",  "observability",  "openshift", "ops",
     "otel",        "platform",  "podman",      "telemetry",      "tempo",     "tracing"});

bool is_hidden_deployment(std::string_view folder) {
  std::string name = lower_case(folder);
  std::ranges::replace_if(name, [](char c) { return c == '-' || c == '_'; }, '.');
  const auto words = names_in_path(name);
  return !is_one_of("cache", words) &&
         std::ranges::find_first_of(words, hidden_deployments) != words.end();
}

// Leaves out links, hidden folders, and the usual folders of dependencies and of containers' data.
void add_files_below(const std::string& folder, std::uint32_t root_size,
                     std::vector<FoundFile>& files) {
  std::error_code error;
  for (fs::recursive_directory_iterator
           entry(folder, fs::directory_options::skip_permission_denied, error),
       end;
       !error && entry != end; entry.increment(error)) {
    const std::string name = entry->path().filename();
    if (name.starts_with('.') ||
        is_one_of(name, {"cache", "data", "node_modules", "vendor", "venv", "volumes"}))
      entry.disable_recursion_pending();
    if (!entry->is_symlink(error) && entry->is_regular_file(error))
      files.push_back({entry->path(), false, root_size});
  }
}

bool may_be_referred_to(std::string_view name) {
  return name.starts_with('.') ? name == ".env" : !has_searched_ending(name);
}

// A `*` also matches slashes here, so "**/" only has to match nothing as well.
bool matches_path(std::string pattern, const std::string& path) {
  if (::fnmatch(pattern.c_str(), path.c_str(), FNM_LEADING_DIR) == 0) return true;
  const auto any = pattern.find("**/");
  return any != std::string::npos && matches_path(pattern.erase(any, 3), path);
}

// The links among its directories are resolved. Standard input has no path.
std::string absolute_path_of(const std::string& file) {
  if (file == "-") return {};
  std::error_code ignored;
  const fs::path path = fs::absolute(file, ignored);
  return fs::weakly_canonical(path.parent_path(), ignored) / path.filename();
}

bool is_excluded(const FoundFile& file, const std::vector<std::string>& excluded) {
  std::string absolute;
  return std::ranges::any_of(excluded, [&](std::string pattern) {
    while (pattern.ends_with('/')) pattern.pop_back();
    if (pattern.starts_with('/') && absolute.empty()) absolute = absolute_path_of(file.name);
    if (pattern.starts_with('/') && matches_path(pattern, absolute)) return true;
    const std::string path(file.path());
    if (pattern.find('/') == std::string::npos) return matches_path("**/" + pattern, path);
    if (pattern.starts_with("./")) pattern.erase(0, 2);
    return matches_path(pattern, path) || matches_path(pattern, file.name);
  });
}

// As a prefix of the names in it: "a/" of "./a", and "" of ".".
std::string prefix_of(const fs::path& directory) {
  const auto prefix = (directory / "").lexically_normal().string();
  if (prefix == "." || prefix == "./") return {};
  return prefix.empty() || prefix.ends_with('/') ? prefix : prefix + '/';
}

bool is_link(const fs::path& path) {
  std::error_code ignored;
  return fs::is_symlink(fs::symlink_status(path, ignored));
}

bool is_folder(const fs::path& path) {
  std::error_code ignored;
  return fs::is_directory(path, ignored);
}

bool is_there(const fs::path& path) {
  std::error_code ignored;
  return fs::exists(path, ignored) || is_link(path);
}

// An empty path is the current directory.
bool is_readable_folder(const fs::path& path) {
  return path.empty() || is_folder(path);
}

// A directory listing has the type of its entries, except on some file systems.
int type_of(const dirent& entry, const std::string& path) {
  struct stat status{};
  if (entry.d_type != DT_UNKNOWN || ::lstat(path.c_str(), &status) != 0) return entry.d_type;
  return static_cast<int>(IFTODT(status.st_mode));
}

class Search {
 public:
  explicit Search(FoundFiles& found) : found_(found) {}

  // Everything below `root`, which is read even if it is hidden or a link.
  // std::filesystem would take longer for the paths than it takes to read the files.
  void directory(const fs::path& root) {
    struct Close {
      void operator()(DIR* listing) const { ::closedir(listing); }
    };
    std::vector<std::string> todo{prefix_of(root)};
    const auto root_size = static_cast<std::uint32_t>(todo.front().size());
    while (!todo.empty()) {
      const std::string prefix = std::move(todo.back());
      todo.pop_back();
      if (!searched_.insert(prefix).second) continue;
      found_.directories.try_emplace(prefix, root_size);
      const std::string name = prefix.empty() ? "." : prefix;
      const std::unique_ptr<DIR, Close> listing(::opendir(name.c_str()));
      if (!listing) {
        found_.failures.push_back(name + ": " + std::generic_category().message(errno));
        continue;
      }
      while (const dirent* entry = ::readdir(listing.get())) visit(prefix, *entry, todo);
    }
  }

  void pattern(const std::string& text) {
    const fs::path path(text);
    std::vector<std::string> names;
    for (const fs::path& name : path.relative_path())
      if (!name.empty()) names.push_back(name.string());
    todo_.emplace(path.root_path(), 0);
    std::set<std::pair<fs::path, std::size_t>> done;
    while (!todo_.empty()) {
      const auto next = todo_.extract(todo_.begin());
      if (done.insert(next.value()).second) match(next.value().first, names, next.value().second);
    }
  }

  // By name, so that the order of a report does not depend on the disk.
  std::vector<std::string> take() {
    std::ranges::sort(files_);
    files_.erase(std::unique(files_.begin(), files_.end()), files_.end());
    return std::move(files_);
  }

 private:
  std::vector<fs::path> entries(const fs::path& directory) {
    if (!is_readable_folder(directory)) return {};
    std::error_code error;
    std::vector<fs::path> list;
    for (fs::directory_iterator at(directory.empty() ? "." : directory, error), end;
         !error && at != end; at.increment(error))
      list.push_back(directory / at->path().filename());
    if (error) found_.failures.push_back(directory.string() + ": " + error.message());
    return list;
  }

  // The files of CI are not examined either, but may name Tempo's chart or image.
  void skip_hidden(const std::string& prefix, std::string_view hidden) {
    ++found_.skipped.hidden;
    if (const auto folder = prefix + std::string(hidden);
        is_hidden_deployment(hidden) && !is_link(folder))
      add_files_below(folder, found_.directories.at(prefix), found_.hidden);
    for (const std::string_view known : hidden_pipelines) {
      const fs::path path = prefix + std::string(known);
      if (known.substr(0, known.find('/')) != hidden) continue;
      if (is_link(prefix + std::string(hidden)) || is_link(path)) continue;
      std::error_code ignored;
      if (fs::is_regular_file(path, ignored)) found_.others.push_back(path);
      for (const auto& entry : fs::directory_iterator(path, ignored))
        if (is_regular_file(entry.symlink_status(ignored))) found_.others.push_back(entry.path());
    }
  }

  void visit(const std::string& prefix, const dirent& entry, std::vector<std::string>& todo) {
    const std::string_view name = entry.d_name;
    if (name == "." || name == "..") return;
    std::string path = prefix + entry.d_name;
    const auto type = type_of(entry, path);
    if (type == DT_REG && may_be_referred_to(name)) found_.others.push_back(path);
    if (name.starts_with('.'))
      skip_hidden(prefix, name);
    else if (type == DT_LNK)
      ++found_.skipped.links;
    else if (type == DT_DIR)
      todo.push_back(path + '/');
    else if (type == DT_REG && has_searched_ending(name))
      files_.push_back(std::move(path));
    else if (others_.empty() || !others_.contains(path))
      ++found_.skipped.other;
  }

  // What the names from `index` on lead to, from `base`.
  void match(const fs::path& base, const std::vector<std::string>& names, std::size_t index) {
    if (index == names.size()) return add_match(base);
    const std::string& name = names[index];
    if (name == "**") {
      todo_.emplace(base, index + 1);
      if (index + 1 == names.size()) return;  // the directory itself has it all
      for (const fs::path& entry : entries(base))
        if (!is_link(entry) && !entry.filename().native().starts_with('.') && is_folder(entry))
          todo_.emplace(entry, index);
    } else if (name.find_first_of(wildcards) != std::string::npos) {
      for (const fs::path& entry : entries(base))
        if (::fnmatch(name.c_str(), entry.filename().c_str(), FNM_PERIOD) == 0)
          todo_.emplace(entry, index + 1);
    } else if (is_there(base / name)) {
      todo_.emplace(base / name, index + 1);
    }
  }

  void add_match(const fs::path& path) {
    std::error_code ignored;
    if (is_readable_folder(path))
      directory(path);
    else if (fs::is_regular_file(path, ignored))  // reading others might never end
      files_.push_back(path.lexically_normal().string());
    else if (!searched_.contains(prefix_of(path.parent_path())) &&
             others_.insert(path.lexically_normal()).second)
      ++found_.skipped.other;
  }

  FoundFiles& found_;
  std::vector<std::string> files_;
  std::set<std::string> searched_;  // a pattern may match a directory and what is in it
  std::set<fs::path> others_;
  std::set<std::pair<fs::path, std::size_t>> todo_;  // of a pattern: directories and what is left
};

bool is_pattern(const std::string& argument) {
  return argument.find_first_of(wildcards) != std::string::npos && !is_there(argument);
}

// The files that an argument stands for. Notes in `found` what its search leaves out.
std::vector<FoundFile> files_for(const std::string& argument, Searched searched,
                                 FoundFiles& found) {
  const bool is_searched = searched == Searched::directories && is_folder(argument);
  if (!is_searched && (searched == Searched::nothing || !is_pattern(argument)))
    return {{argument, true}};
  Search search(found);
  const std::size_t failures = found.failures.size();
  is_searched ? search.directory(argument) : search.pattern(argument);
  const auto root = static_cast<std::uint32_t>(is_searched ? prefix_of(argument).size() : 0);
  std::vector<FoundFile> files;
  for (std::string& file : search.take())
    files.push_back({std::move(file), searched == Searched::patterns, root});
  if (files.empty() && found.failures.size() == failures)
    found.failures.push_back(
        argument + (is_searched ? ": has no .yaml, .yml or .json file" : ": matches no file"));
  return files;
}

}  // namespace

bool has_searched_ending(std::string_view name) {
  const auto ending = lower_case(name.substr(std::min(name.rfind('.'), name.size())));
  return is_one_of(ending, {".yaml", ".yml", ".json"}) || discovery::has_template_ending(name) ||
         discovery::may_have_commands(name) || name == "Kustomization";
}

std::optional<FoundFile> find_hidden(const std::string& name, const FoundFiles& found,
                                     const std::vector<std::string>& excluded) {
  std::optional<FoundFile> file;
  std::string above;
  for (const fs::path& part : fs::path(name)) {
    const auto searched = found.directories.find(above);
    if (searched != found.directories.end()) file = {name, false, searched->second};
    above += part.native();
    if (part == ".." || part == "/") file.reset();
    if (file && (lower_case(part.native()) == ".git" || is_link(above))) file.reset();
    if (part != "/") above += '/';
  }
  std::error_code ignored;
  const bool is_usable =
      file && fs::is_regular_file(name, ignored) && !is_excluded(*file, excluded);
  return is_usable ? file : std::nullopt;
}

FoundFiles find_files(const std::vector<std::string>& arguments, Searched searched,
                      const std::vector<std::string>& excluded) {
  FoundFiles found;
  std::set<std::string> names;  // several arguments may lead to one file
  for (const std::string& argument : arguments) {
    for (FoundFile& file : files_for(argument, searched, found)) {
      if (is_excluded(file, excluded)) {
        ++found.skipped.excluded;
        continue;
      }
      if (auto why = file.is_named ? std::nullopt : why_unreadable(file.name))
        found.skipped.unread[file.name] = *std::move(why);
      if (arguments.size() == 1 || names.insert(fs::path(file.name).lexically_normal()).second)
        found.files.push_back(std::move(file));
    }
  }
  std::erase_if(found.others, [&](const auto& file) { return is_excluded({file}, excluded); });
  std::erase_if(found.hidden, [&](const auto& file) { return is_excluded(file, excluded); });
  std::ranges::sort(found.hidden, {}, &FoundFile::name);
  return found;
}

}  // namespace tempo_admission::app
