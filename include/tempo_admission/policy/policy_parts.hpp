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

// One removable element of a policy, such as a rule, an annotation or the max of a limit.
struct PolicyPart {
  std::string name;  // The report of untested parts prints this name.
  // Removes the part from a Model.
  std::function<void(Model&)> remove;
  // If true, the part counts as tested only if removing it makes a test fail. False for a part that
  // no test can detect in that way, such as a limit that only warns: a test cannot expect a
  // warning. Such a part counts as tested if removing it changes the webhook's response at all.
  bool can_fail_test = true;
  // True if the part allows something that another part refuses, such as a higher max for one
  // tenant.
  bool is_exception = false;
  // The name of the rule that contains the part, or empty. If the report lists that whole rule as
  // untested, it omits the part.
  std::string summarized_by = {};
};

// Returns the removable elements of the policy that the user wrote, such as rules and limits. Omits
// those inherited from the built-in policy `extends`, which may be empty. Also omits those that
// have no effect at `now`, such as an expired exception.
[[nodiscard]] std::vector<PolicyPart> list_removable_policy_parts(const Policy& policy,
                                                                  std::string_view extends,
                                                                  std::chrono::sys_seconds now);

// Returns a copy of the policy without these parts. They must come from
// list_removable_policy_parts() for the same policy, and be in the order in which it returned them.
[[nodiscard]] Policy copy_policy_without_parts(const Policy& policy,
                                               std::span<const PolicyPart* const> parts);

}  // namespace tempo_admission::policy
