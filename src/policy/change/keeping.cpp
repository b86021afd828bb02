// Sources: getOverridesForUser in modules/overrides/runtime_config_overrides.go, and retainTenant
// in tempodb/retention.go of Tempo.
#include "policy/change/keeping.hpp"

#include <string_view>

namespace tempo_admission::policy {

const Block* Keeping::block_of(std::string_view tenant) const {
  const auto found = std::ranges::lower_bound(blocks, tenant, {}, &Block::tenant);
  return found != blocks.end() && found->tenant == tenant ? &*found : nullptr;
}

const Setting& Keeping::retention_with(const Block* own) const {
  if (is_stopped.is_on()) return is_stopped;
  const Block* block = own != nullptr ? own : block_of("*");
  const auto& retention = (block != nullptr ? *block : defaults).retention;
  return retention ? *retention : of_process;
}

}  // namespace tempo_admission::policy
