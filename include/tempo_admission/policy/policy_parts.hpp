// `policy test` runs a user's tests of a policy, and reports the parts of the policy that no test
// covers. It finds them by removing parts and running the tests again: if no test notices that
// `max: 50MB` is gone, that max is untested. This header lists the parts and removes them.
#pragma once

#include <chrono>
#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::policy {

// A part is one thing that a policy asks for, such as a rule, an annotation or the max of a limit.
struct PolicyPart {
  std::string name;  // The report of untested parts prints this name.
  // Removes the part from a Model.
  std::function<void(Model&)> remove;
  // If this is true, the part is covered only if a test fails without it. Some parts cannot make a
  // test fail: a limit may only warn, and a test cannot expect a warning. Such a part is covered if
  // its removal changes the answer to a test's write in any way.
  bool can_fail_test = true;
  // An exception allows what another part refuses, as a higher max for one tenant does.
  bool is_exception = false;
  // This names the rule that contains the part, or is empty. If the report lists that whole rule as
  // untested, it omits the part.
  std::string summarized_by = {};
};

// Returns the policy's own parts. `extends` names the built-in policy that it builds on, or is
// empty. The built-in parts are left out. So are parts without effect at `now`, such as an expired
// exception.
[[nodiscard]] std::vector<PolicyPart> list_policy_parts(const Policy& policy,
                                                        std::string_view extends,
                                                        std::chrono::sys_seconds now);

// Returns a copy of the policy without these parts. They must come from list_policy_parts() for the
// same policy, and be in the order in which it returned them.
[[nodiscard]] Policy without_parts(const Policy& policy, std::span<const PolicyPart* const> parts);

}  // namespace tempo_admission::policy
