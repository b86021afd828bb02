// Sorts the tenants of a file without moving them.
#pragma once

#include <vector>

#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::tempo {

// The result points into `tenants`. Tenants with the same name keep the order of the file.
[[nodiscard]] std::vector<const Tenant*> sorted_by_name(const std::vector<Tenant>& tenants);

}  // namespace tempo_admission::tempo
