// Makes one list of the results of installations that share files. Knows nothing of how they were
// judged.
#pragma once

#include <vector>

#include "check/resolve/resolved.hpp"
#include "tempo_admission/check/result.hpp"

namespace tempo_admission::check {

// The results of one group, with their places in the files.
struct PlacedGroup {
  const InputGroup* group = nullptr;
  std::vector<CheckResult> results = {};
};

// Each finding is kept once, with the installations that have it; a result that has only findings
// of earlier ones is left out. An edit stays only if every other Tempo that reads its line makes it
// too.
[[nodiscard]] std::vector<CheckResult> merge_group_results(std::vector<PlacedGroup> groups);

// The same for groups with one result each, of the same object. The result names the version that
// refuses the object.
[[nodiscard]] CheckResult merge_into_one_result(std::vector<PlacedGroup> groups);

// Of a Secret, reports may say where something is wrong, but not what is written there.
void hide_secret_values(CheckResult& result);

}  // namespace tempo_admission::check
