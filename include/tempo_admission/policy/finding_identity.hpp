// These functions return keys that are equal if two findings are about the same problem. Callers
// use the keys to drop duplicates, and to distinguish old problems from new ones.
#pragma once

#include <string>
#include <tuple>
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission::policy {

// Returns a key that is equal if two rules have found the same problem. The key holds references
// into `finding`. The position comes first because it is the quickest to compare.
[[nodiscard]] inline auto rule_independent_finding_key(const Finding& finding) {
  const Diagnostic& problem = finding.what;
  return std::tie(problem.position, problem.path, problem.code, problem.message, finding.key);
}

// Returns a key that is equal if one rule has reported the same problem twice in one file. The key
// includes the mode (such as warn or enforce), so that a refusal is never dropped as the duplicate
// of a warning.
[[nodiscard]] inline auto identity_in_text(const Finding& finding) {
  return std::tuple_cat(rule_independent_finding_key(finding),
                        std::tie(finding.rule, finding.mode));
}

// Returns whether the problem concerns the overrides file as a whole, although it is reported for
// one tenant. That tenant only serves as an example.
[[nodiscard]] bool stands_for_whole_file(const Diagnostic& problem);

// Returns a key that recognizes a problem before and after an edit of the file. The key leaves out
// the wording, the position and the indexes of lists, because unrelated edits change them.
[[nodiscard]] std::string identity_across_states(const Diagnostic& problem);

}  // namespace tempo_admission::policy
