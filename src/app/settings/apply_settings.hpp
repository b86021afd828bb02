// Applies the repository's .tempo-admission.yaml to the options that a command's flags have not
// set.
#pragma once

#include <functional>
#include <optional>

#include "app/command.hpp"
#include "app/files/base_tree.hpp"
#include "app/policy_source.hpp"
#include "tempo_admission/base/result.hpp"

namespace tempo_admission::app {

// Opens the --base directory, which holds the files from before a change. The callee receives a
// copy of the command, and may modify it.
using OpenBase = std::function<Result<BaseTree>(CheckCommand&)>;

// Applies .tempo-admission.yaml to `command`, and warns about settings files that are not used.
// With a base directory, `fail-on` and `exclude` come from the settings file in the base, so that a
// change cannot relax the check that it must pass. On failure, returns one line for each error.
[[nodiscard]] Result<void, Lines> apply_settings(CheckCommand& command, const OpenBase& open_base);

// Returns the command for checking the files in --base, with the excludes and the Tempo version
// from the base's own settings. With the new Tempo version, the base would also have the errors
// that a version change causes, and they would be mistaken for old errors.
[[nodiscard]] CheckCommand with_settings_of_base(CheckCommand command);

// Loads the command's policy for the base's Tempo version. Returns nullopt if the version has not
// changed.
[[nodiscard]] Result<std::optional<ReadyPolicy>, Lines> policy_for_base(
    const CheckCommand& command);

}  // namespace tempo_admission::app
