#include "app/files/base_tree.hpp"

#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <system_error>
#include <utility>
#include "app/command.hpp"
#include "app/input_file.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/base/shell.hpp"
#include "tempo_admission/check/comparison.hpp"

namespace tempo_admission::app {
namespace {

namespace fs = std::filesystem;

// Empty if it cannot be found out; then nothing below it is found either.
fs::path working_directory() {
  std::error_code ignored;
  return fs::current_path(ignored);
}

// True if the base lacks the file's directory, and has a file of that name at its top.
bool is_copy_of_its_directory(const fs::path& base, const fs::path& file) {
  std::error_code ignored;
  return !fs::exists(base / file.parent_path(), ignored) &&
         fs::is_regular_file(base / file.filename(), ignored);
}

}  // namespace

BaseTree::BaseTree(const CheckCommand& command)
    : in_base_(command), here_(working_directory()), base_(here_ / command.base), today_(here_) {}

void BaseTree::exclude_base(CheckCommand& command) const {
  std::error_code ignored;
  command.excluded.push_back("./" + fs::proximate(base_, today_, ignored).string());
}

Result<BaseTree> BaseTree::open(CheckCommand& command) {
  BaseTree tree(command);
  std::error_code ignored;
  for (std::string& file : tree.in_base_.files) {
    fs::path given = std::exchange(file, fs::proximate(file, ignored));
    const bool is_outside = given == "-" || (file + '/').starts_with("../");
    const bool is_only_directory = command.files.size() == 1 && fs::is_directory(given, ignored);
    if (is_only_directory && (is_outside || !fs::exists(tree.base_ / file, ignored))) {
      tree.today_ = tree.here_ / std::exchange(file, ".");
    } else if (is_outside) {
      return failure("--base: name one directory, or paths below the current one, not " +
                     given.string());
    } else if (command.files.size() == 1 && is_copy_of_its_directory(tree.base_, file)) {
      tree.today_ = (tree.here_ / std::exchange(file, given.filename())).parent_path();
      given.remove_filename();
    }
    if (file != given.string()) tree.prefix_ = (given / "").lexically_normal();
  }
  tree.exclude_base(command);
  return tree;
}

BaseTree BaseTree::open_for_first_path(CheckCommand& command) {
  BaseTree tree(command);
  tree.in_base_.files = {"."};
  tree.today_ = tree.here_ / command.files.front();
  std::error_code ignored;
  if (!fs::is_directory(tree.today_, ignored)) tree.today_ = tree.today_.parent_path();
  tree.exclude_base(command);
  return tree;
}

Result<void> BaseTree::visit(const std::function<void(const CheckCommand&)>& visit) const {
  std::error_code error;
  fs::current_path(base_, error);
  if (!error) {
    visit(in_base_);
    fs::current_path(here_, error);
  }
  if (error == std::errc::no_such_file_or_directory)
    return failure(
        "--base " + in_base_.base + ": " + error.message() + "; for a branch or a commit, run: " +
        ShellCommand{"git", "worktree", "add", "--detach", "../base", in_base_.base}.text() +
        ", and give --base ../base");
  if (error) return failure("--base " + in_base_.base + ": " + error.message());
  return {};
}

// It asks no file system, because a repository may have thousands of installations.
std::string BaseTree::name_of(const std::string& file, Side side) const {
  if (side == Side::base) return fs::path(file).lexically_normal();
  return (here_ / file).lexically_normal().lexically_proximate(today_.lexically_normal());
}

bool BaseTree::has(const std::string& name, Side side) const {
  std::error_code ignored;
  return fs::exists(root_directory(side) / name, ignored);
}

void BaseTree::attach(check::State& state, Side side) const {
  state.name_of = [this, side](const std::string& file) { return name_of(file, side); };
  state.has_directory = [this, side](const std::string& name) { return has(name, side); };
  state.read = [this, side](const std::string& name) -> std::optional<std::string> {
    auto text = read_input(root_directory(side) / name);
    if (!text) return std::nullopt;
    return *std::move(text);
  };
}

}  // namespace tempo_admission::app
