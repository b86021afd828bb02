// Extracts installation parts from the resolved files, so that join_parts() can assemble complete
// installations.
#pragma once

#include <string>
#include <vector>
#include "check/resolve/resolved.hpp"
#include "tempo_admission/check/resolved_installation.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/kube/planned_object.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::check {

// Each returned part holds at most one file, and owns all of its data.
[[nodiscard]] std::vector<ResolvedInstallation> collect_installation_parts(
    const policy::Policy& policy, const ResolvedInputs& resolved);

// Returns the name, labels and data key that rule selectors are matched against.
[[nodiscard]] kube::PlannedObject selector_metadata_of(const kube::Object& object,
                                                       const std::string& key);

}  // namespace tempo_admission::check
