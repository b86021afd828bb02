// What --fix does with corrected texts: it replaces the files, or prints the texts or their
// changes.
#pragma once

#include <vector>

#include "app/command.hpp"
#include "app/files/git_ignore.hpp"
#include "tempo_admission/check/check.hpp"

namespace tempo_admission::app {

// Main thread only. Leaves what Git ignores and so cannot bring back, unless the command names it.
class FileFixer {
 public:
  explicit FileFixer(const CheckCommand& command) : command_(command) {}

  // As check::fix_all(). The report has the findings of the files that were left, too.
  [[nodiscard]] check::CheckRun fix(const policy::Policy& policy,
                                    const check::CheckOptions& options,
                                    std::vector<check::NamedText> texts);

 private:
  [[nodiscard]] bool leaves(const std::string& file);

  const CheckCommand& command_;
  GitIgnore git_;
};

}  // namespace tempo_admission::app
