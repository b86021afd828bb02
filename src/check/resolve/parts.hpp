// What some texts show of whole installations.
#pragma once

#include <vector>
#include "check/resolve/resolved.hpp"
#include "tempo_admission/check/installed.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::check {

// Each part has at most one text. They borrow nothing.
[[nodiscard]] std::vector<Installed> installed_parts(const policy::Policy& policy,
                                                     const Resolved& resolved);

}  // namespace tempo_admission::check
