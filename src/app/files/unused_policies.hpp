// Finds the policies among the searched files, which `check` does not apply unless it is told to.
#pragma once

#include <set>
#include <string>
#include <string_view>

#include "app/policy_source.hpp"

namespace tempo_admission::app {

// False for most other files, without parsing them.
[[nodiscard]] bool may_be_policy(std::string_view text);

// Returns one note that names those of the files that are policies, or no note if none is.
[[nodiscard]] Lines note_on_unused_policies(const std::set<std::string>& files);

}  // namespace tempo_admission::app
