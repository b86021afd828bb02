// These functions define when two findings are the same: within one text, and before and after a
// change.
#pragma once

#include <string>
#include <tuple>
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission::policy {

// Returns a key that is equal if two rules have found the same problem. It borrows from the
// finding. The position is first because it is the quickest to compare.
[[nodiscard]] inline auto identity_across_rules(const Finding& finding) {
  const Diagnostic& problem = finding.what;
  return std::tie(problem.position, problem.path, problem.code, problem.message, finding.key);
}

// Returns a key that is equal if a second pass of one rule over the same text has repeated the
// finding. The key includes the mode, because a limit that only warns and a limit that refuses may
// give the same message.
[[nodiscard]] inline auto identity_in_text(const Finding& finding) {
  return std::tuple_cat(identity_across_rules(finding), std::tie(finding.rule, finding.mode));
}

// Returns a key that is equal if the same value of the same field has the same problem in two
// states of a file. It leaves out the wording, the position and the indexes of lists, which change
// with unrelated edits.
[[nodiscard]] std::string identity_across_states(const Diagnostic& problem);

}  // namespace tempo_admission::policy
