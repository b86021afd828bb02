// The directory given with --base, which holds the files from before a change, and the current
// directory tree that it corresponds to.
#pragma once

#include <filesystem>
#include <functional>
#include <string>
#include "app/command.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/check/comparison.hpp"
#include "tempo_admission/check/options.hpp"

namespace tempo_admission::app {

class BaseTree {
 public:
  // Opens the --base directory, normally as an older copy of the working directory. If the command
  // has a single path that does not exist in the base, the base may instead be a copy of that
  // directory, or of that file's directory. Also adds the base to the command's excludes, so that
  // its files are not checked as current files.
  [[nodiscard]] static Result<BaseTree> open(CheckCommand& command);
  // Like open(), but always treats the base as an older copy of the command's first path. If that
  // path is a file, the base is a copy of the file's directory.
  [[nodiscard]] static BaseTree open_as_copy_of_first_path(CheckCommand& command);

  // Changes into the base directory, and calls `visit` with a copy of the command whose paths are
  // relative to the base. No other thread may run meanwhile.
  [[nodiscard]] Result<void> visit(const std::function<void(const CheckCommand&)>& visit) const;

  enum class Side : bool { base, today };
  // Returns the path of `file` relative to the root directory of `side`.
  [[nodiscard]] std::string name_of(const std::string& file, Side side) const;
  [[nodiscard]] bool has(const std::string& name, Side side) const;
  // Sets the callbacks through which `state` reads the old or the current files, depending on
  // `side`. The callbacks point to this `BaseTree`, so it must outlive them.
  void attach(check::State& state, Side side) const;

  // Makes `options` use for the current files the charts that were guessed for those of `base`.
  // This `BaseTree` must outlive the options.
  void reuse_guessed_charts(const check::State& base, check::CheckOptions& options) const;

  // Returns the directory prefix that turns a file's name in the base into its current name. For
  // example, "deploy/" if the base is a copy of ./deploy. The prefix may be empty.
  [[nodiscard]] const std::string& prefix() const { return prefix_; }

 private:
  explicit BaseTree(const CheckCommand& command);

  [[nodiscard]] const std::filesystem::path& root_directory(Side side) const {
    return side == Side::base ? base_root_ : current_root_;
  }
  void add_base_to_excludes(CheckCommand& command) const;

  CheckCommand base_command_;
  std::filesystem::path working_directory_;
  std::filesystem::path base_root_;
  std::filesystem::path current_root_;
  std::string prefix_;
};

}  // namespace tempo_admission::app
