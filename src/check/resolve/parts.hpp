// Pairs each of Tempo's files with the installation that reads it. Such a pair is a "part";
// merge_partial_installations() later merges the parts into complete installations.
#pragma once

#include <string>
#include <vector>
#include "check/resolve/resolved.hpp"
#include "tempo_admission/check/resolved_installation.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/kube/planned_object.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::check {

// Returns partial installations for merge_partial_installations() to merge. Each holds at most one
// of Tempo's files, and stays valid after `resolved` is destroyed.
[[nodiscard]] std::vector<ResolvedInstallation> collect_partial_installations(
    const policy::Policy& policy, const ResolvedInputs& resolved);

// Returns the name, labels and data key that rule selectors are matched against.
[[nodiscard]] kube::PlannedObject metadata_for_rule_selectors(const kube::Object& object,
                                                              const std::string& key);

}  // namespace tempo_admission::check
