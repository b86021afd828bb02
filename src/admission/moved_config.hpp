// Helm creates a tempo.yaml that has a new name or kind, so no single review compares it with the
// old one. These functions recognize such an upgrade. `files` are those of the release.
#pragma once

#include <optional>
#include <span>
#include <utility>

#include "admission/release_plan.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission::admission {

// Returns the ConfigMap with tempo.yaml that the upgrade replaces with this Secret, if any. It may
// have another name only if the release has no second tempo.yaml that it could belong to.
[[nodiscard]] kube::Object find_replaced_config_map(const ReleasePlan& plan,
                                                    std::span<const PlannedFile> files,
                                                    const PlannedFile& secret);

// If an upgrade has a tempo.yaml that cannot be compared with anything, returns its object and the
// finding that asks for a confirmation. That confirmation covers only `files`.
[[nodiscard]] std::optional<std::pair<kube::Object, policy::ReviewResult>> check_uncompared_config(
    const ReleasePlan& plan, std::span<const PlannedFile> files);

}  // namespace tempo_admission::admission
