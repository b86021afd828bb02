// Writes the result of --fix: replaces the files, or prints the fixed contents or a diff.
#pragma once

#include <vector>

#include "app/command.hpp"
#include "app/files/git_ignore.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::app {

// Runs check::apply_automatic_fixes() and writes the results. Skips files that Git ignores, because
// Git could not restore them, unless they are listed on the command line. The report includes the
// findings of skipped files. Call this only on the main thread.
[[nodiscard]] check::CheckRun fix_files(const CheckCommand& command, GitIgnore& git,
                                        const policy::Policy& policy,
                                        const check::CheckOptions& options,
                                        std::vector<check::NamedText> texts);

// Records in the findings of `report` what fix_files() would do about them. Writes nothing, and may
// be called on any thread.
void predict_fixes(const CheckCommand& command, const policy::Policy& policy,
                   const check::CheckOptions& options, std::vector<check::NamedText> texts,
                   check::CheckReport& report);

}  // namespace tempo_admission::app
