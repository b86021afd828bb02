// Finds Tempo's files under keys that no rule checks, beside a file that a rule does check.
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

// Returns those that the request creates or changes. A spare copy of a checked file is left out,
// and so is every file if a container shows which ones Tempo reads.
[[nodiscard]] std::vector<FileUnderOtherKey> files_under_other_keys(const Review& review);

// Warns the writer of each. A command lists them as not judged, so it only loses its verdict that
// Tempo loads the ConfigMap.
void note_files_under_other_keys(const Review& review, Decision& decision);

}  // namespace tempo_admission::policy
