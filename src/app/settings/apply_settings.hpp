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

// Opens the base directory of a command. The argument is a copy, so the callee may modify it.
using OpenBase = std::function<Result<BaseTree>(CheckCommand&)>;

// If there is a base, `fail-on` and the excludes come from the base's settings, so that a change
// cannot relax the check that it must pass. Warns about settings files that are not used. On
// failure, returns one line for each error.
[[nodiscard]] Result<void, Lines> apply_settings(CheckCommand& command, const OpenBase& open_base);

// Returns the command with the base's excludes and Tempo version. If the base were checked against
// a changed version, errors caused by that change would look like existing findings.
[[nodiscard]] CheckCommand with_settings_of_base(CheckCommand command);

// Loads the command's policy for the base's Tempo version. Returns nullopt if the version has not
// changed.
[[nodiscard]] Result<std::optional<ReadyPolicy>, Lines> policy_for_base(
    const CheckCommand& command);

}  // namespace tempo_admission::app
