#include "tempo_admission/tempo/tenant_order.hpp"

#include <algorithm>
#include <vector>

#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::tempo {

std::vector<const Tenant*> sorted_by_name(const std::vector<Tenant>& tenants) {
  std::vector<const Tenant*> sorted;
  sorted.reserve(tenants.size());
  for (const Tenant& tenant : tenants) sorted.push_back(&tenant);
  if (!std::ranges::is_sorted(sorted, {}, &Tenant::name))
    std::ranges::stable_sort(sorted, {}, &Tenant::name);
  return sorted;
}

}  // namespace tempo_admission::tempo
