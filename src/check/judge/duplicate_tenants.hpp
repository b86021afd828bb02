// Finds tenants that appear in two ConfigMaps of the same release.
#pragma once

#include <cstddef>
#include <vector>
#include "check/resolve/resolved.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::check {

struct DuplicateTenant {
  std::size_t batch = 0;  // the index of the later ConfigMap's batch
  policy::Finding finding;
};

[[nodiscard]] std::vector<DuplicateTenant> find_duplicate_tenants(
    const policy::Policy& policy, const std::vector<Batch>& batches);

}  // namespace tempo_admission::check
