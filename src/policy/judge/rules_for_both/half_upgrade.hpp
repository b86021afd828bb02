// Reports the inconsistent states that result if only one of the two ConfigMaps of an upgrade to
// Tempo 3 is stored.
#pragma once

#include <optional>

#include "policy/judge/checked_files.hpp"
#include "policy/judge/review.hpp"
#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission::policy {

// Returns a warning if `result` refuses the ConfigMap with the overrides file during an upgrade to
// Tempo 3. Helm still stores the new tempo.yaml, and leaves the compactor of Tempo 2 running. After
// a restart, that compactor ignores the new file's retention and deletes traces older than 14 days.
[[nodiscard]] std::optional<Finding> check_half_upgrade(const Review& review,
                                                        const ReviewResult& result);

// Returns an error if the write upgrades tempo.yaml to Tempo 3, which would not load the stored
// overrides file. No new pod could start, and a compactor of Tempo 2 would get the new file.
[[nodiscard]] std::optional<Finding> check_tenants_of_upgrade(const CheckedFiles& checked);

// Returns a warning if `result` refuses the tempo.yaml of an upgrade to Tempo 3, and the Tempo 2
// that keeps running would not load the stored overrides file.
[[nodiscard]] std::optional<Finding> check_stranded_tenants(const CheckedFiles& checked,
                                                            const ReviewResult& result);

}  // namespace tempo_admission::policy
