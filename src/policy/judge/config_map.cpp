#include "policy/judge/config_map.hpp"

#include <cstdint>
#include <optional>
#include <utility>

#include "policy/judge/checked_files.hpp"
#include "policy/judge/files/change_record.hpp"
#include "policy/judge/files/copies.hpp"
#include "policy/judge/files/files_of_write.hpp"
#include "policy/judge/files/neighbour.hpp"
#include "policy/judge/files/other_keys.hpp"
#include "policy/judge/files/readings.hpp"
#include "policy/judge/files/selecting_rules.hpp"
#include "policy/judge/merged_results.hpp"
#include "policy/judge/preflight_copy.hpp"
#include "policy/judge/review.hpp"
#include "policy/judge/rules_for_both/checked_pair.hpp"
#include "policy/judge/rules_for_both/half_upgrade.hpp"
#include "policy/judge/rules_for_both/neighbour_warnings.hpp"
#include "policy/verdict/either_reading.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::policy {
namespace {

struct ReadingResult {
  ReviewResult result;
  bool needs_expanded_reading = false;
};

// Checks the files for a Tempo that expands ${VARIABLES}, or for one that does not. A file is
// parsed on first use, and is charged to `effort` only then.
ReadingResult run_stages(const Review& review, TextEffort& effort, Variables variables) {
  ReviewReadings readings(review, effort, variables);
  FilesOfWrite files(review, readings);

  SelectedRules rules = select_rules(review, files);
  CheckedFiles checked = check_each_file(std::move(rules));
  CheckedPair pair = check_files_together(std::move(checked));
  const bool needs_expanded_reading = pair.needs_expanded_reading;
  return {merge_results(std::move(pair)), needs_expanded_reading};
}

// If nobody says whether Tempo expands variables, the files may be valid either way. The literal
// reading is cheaper and comes first, so that the shared budget refuses nothing that it allows.
ReviewResult run_stages_for_each_reading(const Review& review, TextEffort& effort) {
  const bool expands = expands_env(review.model, review.setup, review.terms).value_or(false);
  ReadingResult first =
      run_stages(review, effort, expands ? Variables::expanded : Variables::literal);
  if (!first.needs_expanded_reading) return std::move(first.result);
  ReadingResult expanded = run_stages(review, effort, Variables::expanded);
  const bool is_cut_short = effort.for_new.is_spent() || effort.for_stored.is_spent();
  return for_either_reading(std::move(first.result), std::move(expanded.result),
                            is_cut_short ? Search::cut_short : Search::complete,
                            review.collector());
}

}  // namespace

ReviewResult check_write(Review review, TextEffort& effort) {
  // Gather what else is known: Tempo's other ConfigMap, and this one's last change.
  std::optional<Neighbour> neighbour;
  if (const auto named = review.fetched.may_read_config_maps ? neighbour_of(review) : std::nullopt)
    review.neighbour = &neighbour.emplace(review, *named);
  std::optional<ChangeHistory> history;
  if (records_changes(review)) review.history = &history.emplace(review);

  const std::uint64_t neighbour_steps = neighbour ? neighbour->effort.left() : 0;
  ReviewResult result = run_stages_for_each_reading(review, effort);
  if (neighbour) effort.spent_on_neighbours += neighbour_steps - neighbour->effort.left();

  // These checks are about the whole object, and depend on what the rules have found.
  note_files_under_other_keys(review, result);
  if (history) keep_record(review, result);
  if (review.model.loss_mode != Mode::off)
    add_finding(review, check_half_upgrade(review, result), result);
  if (neighbour) add_object_problem(review, neighbour->remark(), result);
  add_object_problem(review, check_copy_mark(review), result);
  return result;
}

ReviewResult judge_config_map(const Review& review) {
  if (deletes_preflight_copy(review)) return {};  // That loses nothing.
  TextEffort effort(review);
  ReviewResult result = creates_preflight_copy(review) ? check_preflight_copy(review, effort)
                                                       : check_write(review, effort);
  replace_advice_to_scan(result);
  return result;
}

}  // namespace tempo_admission::policy
