// Finds Tempo's files under unusual data keys, such as "limits.yaml". They go unchecked if a rule
// selects the ConfigMap but does not list the key.
#pragma once

#include <string_view>
#include <vector>

#include "policy/judge/review.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/text_format.hpp"

namespace tempo_admission::policy {

struct FileUnderUncheckedKey {
  std::string_view key;
  TextFormat format = TextFormat::config;
};

// Returns the Tempo files that the request creates or changes under keys that no rule checks.
// Unused duplicates of a checked file are omitted. Returns no files if a container's mounts already
// show which files Tempo reads.
[[nodiscard]] std::vector<FileUnderUncheckedKey> files_under_other_keys(const Review& review);

// Warns about each of Tempo's files that goes unchecked because no rule lists its key. Only the
// webhook warns, because the offline commands already list such files. For those commands, this
// only resets the verdict "Tempo loads the ConfigMap" to unknown.
void note_files_under_other_keys(const Review& review, ReviewResult& result);

}  // namespace tempo_admission::policy
