#include "app/files/base_tree.hpp"

#include <filesystem>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <system_error>
#include <utility>
#include "app/command.hpp"
#include "app/input_file.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/base/shell.hpp"
#include "tempo_admission/check/comparison.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/resolved_installation.hpp"

namespace tempo_admission::app {
namespace {

namespace fs = std::filesystem;

// Returns an empty path on error. Later lookups below that path then find nothing.
fs::path working_directory() {
  std::error_code ignored;
  return fs::current_path(ignored);
}

// Returns true if `base` looks like a copy of the directory that contains `file`: it lacks that
// directory, but directly contains a file of the same name.
bool is_copy_of_parent_directory(const fs::path& base, const fs::path& file) {
  std::error_code ignored;
  return !fs::exists(base / file.parent_path(), ignored) &&
         fs::is_regular_file(base / file.filename(), ignored);
}

}  // namespace

BaseTree::BaseTree(const CheckCommand& command)
    : base_command_(command),
      working_directory_(working_directory()),
      base_root_(working_directory_ / command.base),
      current_root_(working_directory_) {}

void BaseTree::add_base_to_excludes(CheckCommand& command) const {
  std::error_code ignored;
  command.excluded.push_back("./" + fs::proximate(base_root_, current_root_, ignored).string());
}

Result<BaseTree> BaseTree::open(CheckCommand& command) {
  BaseTree tree(command);
  std::error_code ignored;
  for (std::string& file : tree.base_command_.files) {
    fs::path argument = std::exchange(file, fs::proximate(file, ignored));
    const bool is_outside = argument == "-" || (file + '/').starts_with("../");
    const bool is_only_directory = command.files.size() == 1 && fs::is_directory(argument, ignored);
    if (is_only_directory && (is_outside || !fs::exists(tree.base_root_ / file, ignored))) {
      tree.current_root_ = tree.working_directory_ / std::exchange(file, ".");
    } else if (is_outside) {
      return failure("--base: name one directory, or paths below the current one, not " +
                     argument.string());
    } else if (command.files.size() == 1 && is_copy_of_parent_directory(tree.base_root_, file)) {
      tree.current_root_ =
          (tree.working_directory_ / std::exchange(file, argument.filename())).parent_path();
      argument.remove_filename();
    }
    if (file != argument.string()) tree.prefix_ = (argument / "").lexically_normal();
  }
  tree.add_base_to_excludes(command);
  return tree;
}

BaseTree BaseTree::open_as_copy_of_first_path(CheckCommand& command) {
  BaseTree tree(command);
  tree.base_command_.files = {"."};
  tree.current_root_ = tree.working_directory_ / command.files.front();
  std::error_code ignored;
  if (!fs::is_directory(tree.current_root_, ignored))
    tree.current_root_ = tree.current_root_.parent_path();
  tree.add_base_to_excludes(command);
  return tree;
}

Result<void> BaseTree::visit(const std::function<void(const CheckCommand&)>& visit) const {
  std::error_code error;
  fs::current_path(base_root_, error);
  if (!error) {
    visit(base_command_);
    fs::current_path(working_directory_, error);
  }
  if (error == std::errc::no_such_file_or_directory)
    return failure(
        "--base " + base_command_.base + ": " + error.message() +
        "; for a branch or a commit, run: " +
        ShellCommand{"git", "worktree", "add", "--detach", "../base", base_command_.base}.text() +
        ", and give --base ../base");
  if (error) return failure("--base " + base_command_.base + ": " + error.message());
  return {};
}

// Works on the path strings without touching the file system, because a repository may have
// thousands of installations.
std::string BaseTree::name_of(const std::string& file, Side side) const {
  if (side == Side::base) return fs::path(file).lexically_normal();
  return (working_directory_ / file)
      .lexically_normal()
      .lexically_proximate(current_root_.lexically_normal());
}

bool BaseTree::has(const std::string& name, Side side) const {
  std::error_code ignored;
  return fs::exists(root_directory(side) / name, ignored);
}

void BaseTree::attach(check::State& state, Side side) const {
  state.name_of = [this, side](const std::string& file) { return name_of(file, side); };
  state.has_directory = [this, side](const std::string& name) { return has(name, side); };
  state.read = [this, side](const std::string& name) -> std::optional<std::string> {
    auto file = read_text(root_directory(side) / name);
    if (!file) return std::nullopt;
    return std::move(file->text);
  };
}

void BaseTree::reuse_guessed_charts(const check::State& base, check::CheckOptions& options) const {
  std::map<std::string, std::string> charts;
  for (const check::ResolvedInstallation& tempo : base.installed.tempos)
    if (const auto& installation = tempo.installation;
        installation.release && installation.release->chart.name.empty())
      charts[name_of(installation.place.file, Side::base)] = installation.chart.name;
  options.chart_guessed_in_base = [this, charts](const std::string& file) {
    const auto found = charts.find(name_of(file, Side::today));
    return found == charts.end() ? std::string() : found->second;
  };
}

}  // namespace tempo_admission::app
