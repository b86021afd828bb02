// The stage of a review that checks tempo.yaml and the overrides file together.
#pragma once

#include <vector>

#include "policy/judge/checked_files.hpp"
#include "policy/verdict/rule_result.hpp"

namespace tempo_admission::policy {

// The results of all checks of one reading. Later steps add findings, and reword some of these.
struct CheckedPair {
  CheckedFiles checked;
  std::vector<RuleResult> results;  // Those of the selected rules come first.
  // This is true if the files must also be read with their variables expanded.
  bool needs_expanded_reading = false;
};

[[nodiscard]] CheckedPair check_files_together(CheckedFiles checked);

}  // namespace tempo_admission::policy
