// The older copy of the files that --base names, and which of today's directories it stands for.
#pragma once

#include <filesystem>
#include <functional>
#include <string>
#include "app/command.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/check/comparison.hpp"

namespace tempo_admission::app {

class BaseTree {
 public:
  // The base stands for the current directory, or else for the only one that is named, or for
  // that of the only file. Adds the base to what the command excludes, so that it is not searched
  // as a part of today's files.
  [[nodiscard]] static Result<BaseTree> open(CheckCommand& command);
  // The same for a base that stands for the command's first path, whatever that is.
  [[nodiscard]] static BaseTree open_for_first_path(CheckCommand& command);

  // Calls `visit` with the command as it is meant in the base, and with the base as the working
  // directory. No other thread may run.
  [[nodiscard]] Result<void> visit(const std::function<void(const CheckCommand&)>& visit) const;

  enum class Side : bool { base, today };
  // The name of a file of that side below its top directory.
  [[nodiscard]] std::string name_of(const std::string& file, Side side) const;
  [[nodiscard]] bool has(const std::string& name, Side side) const;
  // Lets the state name and read the files of that side. It borrows this tree.
  void attach(check::State& state, Side side) const;

  // What today's file names start with, and those of the base lack; may be empty.
  [[nodiscard]] const std::string& prefix() const { return prefix_; }

 private:
  explicit BaseTree(const CheckCommand& command);

  [[nodiscard]] const std::filesystem::path& root_directory(Side side) const {
    return side == Side::base ? base_ : today_;
  }
  void exclude_base(CheckCommand& command) const;

  CheckCommand in_base_;
  std::filesystem::path here_;
  std::filesystem::path base_;
  std::filesystem::path today_;
  std::string prefix_;
};

}  // namespace tempo_admission::app
