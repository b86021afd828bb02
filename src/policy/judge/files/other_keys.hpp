// Finds Tempo's files under data keys that no rule checks, in a ConfigMap that a rule does select.
#pragma once

#include <string_view>
#include <vector>

#include "policy/judge/review.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/text_format.hpp"

namespace tempo_admission::policy {

struct FileUnderOtherKey {
  std::string_view key;
  TextFormat format = TextFormat::config;
};

// Returns the Tempo files that the request creates or changes under keys that no rule checks.
// Unused duplicates of a checked file are omitted. Returns no files if a container's mounts already
// show which files Tempo reads.
[[nodiscard]] std::vector<FileUnderOtherKey> files_under_other_keys(const Review& review);

// In the webhook, adds a warning for each result of files_under_other_keys(). The offline commands
// already list those files as not checked, so for them this only withdraws the verdict that Tempo
// loads the ConfigMap.
void note_files_under_other_keys(const Review& review, Decision& decision);

}  // namespace tempo_admission::policy
