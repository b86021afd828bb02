// Builds the match condition of the one mutating webhook that serves all rules for a resource. The
// API server compiles it while a write waits, so it is kept short, and may match more than the
// rules select. Extra matches block nothing: if a mutating webhook of ours is down, writes pass.
#pragma once

#include <string_view>
#include <vector>

#include "policy/webhooks/rule_needs.hpp"
#include "tempo_admission/policy/webhooks.hpp"

namespace tempo_admission::policy {

inline constexpr const char* merged_condition_name = "is-selected";

// Returns a condition that holds for all that the rules select. They must be about one resource.
[[nodiscard]] MatchCondition merged_condition(const std::vector<RuleNeeds>& rules);

// Returns whether a registered condition for Services, of this release or an earlier one, lets
// through all that the rule selects.
[[nodiscard]] bool merged_condition_sends(std::string_view expression, const RuleNeeds& needs);

}  // namespace tempo_admission::policy
