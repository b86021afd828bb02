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
  // Removes the part from a Model, which holds the rules and settings of a loaded policy.
  std::function<void(Model&)> remove;
  // A test can expect a refusal or an annotation, but not a warning. This is false for a part whose
  // removal need not fail any test, such as a limit that only warns. Such a part counts as covered
  // if its removal changes the result of a test's write in any way.
  bool can_fail_test = true;
  // An exception allows what another part refuses, as a higher max for one tenant does.
  bool is_exception = false;
  // This names the rule that contains the part, or is empty. If the report lists that whole rule as
  // untested, it omits the part.
  std::string summarized_by = {};
};

// Returns the parts that the policy adds to the built-in preset named `extends`, which may be
// empty. Parts that have no effect at `now`, such as an expired exception, are left out.
[[nodiscard]] std::vector<PolicyPart> parts_of(const Policy& policy, std::string_view extends,
                                               std::chrono::sys_seconds now);

// Returns a copy of the policy without these parts. They must come from parts_of() for the same
// policy, and be in the order in which it returned them.
[[nodiscard]] Policy without_parts(const Policy& policy, std::span<const PolicyPart* const> parts);

}  // namespace tempo_admission::policy
