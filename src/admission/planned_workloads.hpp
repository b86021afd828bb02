// Checks the workloads of a Helm release with the files that the release will store.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "admission/release_plan.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/fetched.hpp"

namespace tempo_admission::admission {

// Appends the names of the ConfigMaps that Tempo's workloads mount, unless `names` has them.
void add_planned_mounts(const ReleasePlan& plan, std::vector<std::string>& names);

struct PlannedWorkloadsResult {
  std::vector<std::pair<kube::Object, policy::ReviewResult>> refused = {};
  std::string unread_config_map = {};  // A workload needs this one, which could not be read.
};

// Whether a release changes the tenants, and neither the ConfigMap with tempo.yaml nor any label.
enum class ChangedFiles : std::uint8_t { only_tenants, other };

// Finds the workloads that would not start, fail their probes, or leave spans unstored. `planned`
// has the ConfigMaps as the release will leave them.
//
// The stored workloads cannot be read, so a fault counts as old if it shows with the stored files
// too. A new flag or image looks old by that test, so it excuses only a probe, or any fault of an
// upgrade that changes only tenants.
[[nodiscard]] PlannedWorkloadsResult check_planned_workloads(const ReleasePlan& plan,
                                                             const policy::Fetched& planned,
                                                             ChangedFiles changed);

}  // namespace tempo_admission::admission
