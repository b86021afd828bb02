// Tenants that two ConfigMaps of one release have.
#pragma once

#include <cstddef>
#include <vector>
#include "check/resolve/resolved.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::check {

struct TenantTwice {
  std::size_t batch = 0;  // of the later ConfigMap, by its number
  policy::Finding finding;
};

[[nodiscard]] std::vector<TenantTwice> tenants_twice(const policy::Policy& policy,
                                                     const std::vector<Batch>& batches);

}  // namespace tempo_admission::check
