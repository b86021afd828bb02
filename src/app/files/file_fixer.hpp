// What --fix does with corrected texts: it replaces the files, or prints the texts or their
// changes.
#pragma once

#include <vector>

#include "app/command.hpp"
#include "app/files/git_ignore.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::app {

// As check::fix_all(), on the main thread only. Leaves what Git ignores and so cannot bring back,
// unless the command names it. The report has the findings of the files that were left, too.
[[nodiscard]] check::CheckRun fix_files(const CheckCommand& command, GitIgnore& git,
                                        const policy::Policy& policy,
                                        const check::CheckOptions& options,
                                        std::vector<check::NamedText> texts);

}  // namespace tempo_admission::app
