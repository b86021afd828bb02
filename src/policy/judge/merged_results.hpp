// The stage of a review that merges the results of the rules, and the findings that are added to
// the merged result.
#pragma once

#include <optional>

#include "policy/judge/review.hpp"
#include "policy/judge/rules_for_both/checked_pair.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission::policy {

[[nodiscard]] ReviewResult merge_results(CheckedPair pair);

// Weighs the finding and adds it, if there is one.
void add_finding(const Review& review, std::optional<Finding> finding, ReviewResult& result);

// Adds a problem of the whole object under the strictest rule that has checked it, if any has.
void add_object_problem(const Review& review, std::optional<Diagnostic> problem,
                        ReviewResult& result);

}  // namespace tempo_admission::policy
