// Pairs each of Tempo's files with the installation that reads it. Such a pair is a "part";
// join_parts() later merges the parts into complete installations.
#pragma once

#include <string>
#include <vector>
#include "check/resolve/resolved.hpp"
#include "tempo_admission/check/resolved_installation.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/kube/planned_object.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::check {

// Returns partial installations for join_parts() to merge. Each holds at most one of Tempo's files,
// and stays valid after `resolved` is destroyed.
[[nodiscard]] std::vector<ResolvedInstallation> collect_installation_parts(
    const policy::Policy& policy, const ResolvedInputs& resolved);

// Returns the name, labels and data key that rule selectors are matched against.
[[nodiscard]] kube::PlannedObject selector_metadata_of(const kube::Object& object,
                                                       const std::string& key);

}  // namespace tempo_admission::check
