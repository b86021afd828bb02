// Finds policy files among the searched files, to tell the user that they are not in use. `check`
// applies a policy file only if the user selects it.
#pragma once

#include <set>
#include <string>
#include <string_view>

#include "app/policy_source.hpp"

namespace tempo_admission::app {

// A cheap test without parsing. It returns false for most files that are not policies.
[[nodiscard]] bool may_be_policy(std::string_view text);

// Returns one note that lists the policies among `files`, or nothing if there are none.
[[nodiscard]] Lines note_on_unused_policies(const std::set<std::string>& files);

}  // namespace tempo_admission::app
