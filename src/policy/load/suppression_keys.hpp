// Finds the keys of a suppression that no finding with its code can match.
#pragma once

#include "policy/policy_reader.hpp"
#include "tempo_admission/policy/suppression.hpp"

namespace tempo_admission::policy {

// Returns whether its `tenants` or `path` keeps the suppression from ever hiding a finding.
[[nodiscard]] bool has_idle_key(const Suppression& suppression);
// Warns of each such key. The suppression must have been read from `section`.
void warn_of_idle_keys(const Section& section, const Suppression& suppression);

}  // namespace tempo_admission::policy
