// Merges the results of installations that share files into one list.
#pragma once

#include <vector>

#include "check/resolve/resolved.hpp"
#include "tempo_admission/check/result.hpp"

namespace tempo_admission::check {

// The results for one `InputGroup`, with their positions already mapped to the user's files.
struct SourceMappedGroup {
  const InputGroup* group = nullptr;
  std::vector<CheckResult> results = {};
};

// Merges the results of installations that share files. Each finding is kept once, and lists the
// installations that have it. A result that has only duplicate findings is dropped. An edit is kept
// only if it is also right for every other installation that reads the edited line.
[[nodiscard]] std::vector<CheckResult> merge_group_results(std::vector<SourceMappedGroup> groups);

// Like merge_group_results(), for groups that each have one result for the same object. If one of
// their Tempo versions cannot run with the object, the merged result shows that version.
[[nodiscard]] CheckResult merge_into_one_result(std::vector<SourceMappedGroup> groups);

// Removes all values, excerpts and edits from the findings. A report may show where a Secret has a
// problem, but not the Secret's contents.
void hide_secret_values(CheckResult& result);

}  // namespace tempo_admission::check
