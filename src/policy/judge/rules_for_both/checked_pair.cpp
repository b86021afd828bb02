#include "policy/judge/rules_for_both/checked_pair.hpp"

#include <algorithm>
#include <iterator>
#include <utility>
#include <vector>

#include "policy/judge/checked_files.hpp"
#include "policy/judge/files/readings.hpp"
#include "policy/judge/review.hpp"
#include "policy/judge/rules_for_both/default_limits.hpp"
#include "policy/judge/rules_for_both/entry_advice.hpp"
#include "policy/judge/rules_for_both/inherited_retention.hpp"
#include "policy/judge/rules_for_both/lifted_caps.hpp"
#include "policy/judge/rules_for_both/lost_processors.hpp"
#include "policy/judge/rules_for_both/lost_traces.hpp"
#include "policy/judge/rules_for_both/neighbour_warnings.hpp"
#include "policy/verdict/rule_result.hpp"
#include "tempo_admission/base/effort.hpp"

namespace tempo_admission::policy {
namespace {

// Whether a file depends on variables is known only after the rules have read it.
bool is_last_reading(const CheckedFiles& checked) {
  const Review& review = checked.review();
  const ReviewReadings& readings = checked.files().readings();
  const bool may_differ =
      readings.after.depends_on_variables() || readings.before.depends_on_variables();
  return !may_differ || readings.after.expands_variables() ||
         expands_env(review.model, review.setup, review.terms).has_value();
}

// These checks run only once, because a variable hides nothing in the last reading that it shows in
// the other. They share a budget, so those that can refuse the write come first.
void run_checks_of_last_reading(CheckedFiles& checked) {
  const Review& review = checked.review();
  // The rules have finished with the stored files, so the rest of that budget is free.
  Effort& stored_budget = checked.files().readings().before.effort();
  if (review.request.old_object.present()) checked.add(find_lost_traces(checked, stored_budget));
  note_inherited_retention(checked, stored_budget);
  warn_of_lifted_caps(checked);
  if (review.neighbour != nullptr) checked.add(check_beside_neighbour(checked, *review.neighbour));
}

}  // namespace

CheckedPair check_files_together(CheckedFiles checked) {
  const bool is_last = is_last_reading(checked);
  refuse_lost_processors(checked);
  if (is_last) run_checks_of_last_reading(checked);
  advise_on_incomplete_entries(checked);
  std::vector<RuleResult> of_defaults = check_default_limits(checked);
  std::vector<RuleResult> results = checked.close();
  std::ranges::move(of_defaults, std::back_inserter(results));
  return {.checked = std::move(checked),
          .results = std::move(results),
          .needs_expanded_reading = !is_last};
}

}  // namespace tempo_admission::policy
