// How long a Tempo installation keeps the traces of each tenant.
#pragma once

#include <cstdint>
#include <limits>
#include <optional>
#include <string_view>
#include <vector>
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/tempo/setting.hpp"

namespace tempo_admission::tempo {

inline constexpr std::int64_t infinite_retention = std::numeric_limits<std::int64_t>::max();

// The retention in one tenant's entry of the overrides file, or in `overrides.defaults`. Tempo uses
// either the entry or the defaults for a tenant, so an entry inherits nothing from the defaults.
struct TenantBlock {
  std::string_view tenant = {};
  Position position = {};
  std::optional<Setting> retention = {};  // nullopt if `Retentions::of_process` applies
};

// The retention settings of one installation. The tenants' names point into the parsed overrides.
struct Retentions {
  // The compactor's or the workers' block_retention. A value of 0 deletes every block.
  Setting of_process;
  Setting compactor_disabled;  // If this is on, no traces are deleted.
  // Tempo 2.8 to 2.10 load a retention for the compactor and another for the backend workers, but
  // only one of them applies. This is the retention that the file sets for the unused module.
  std::optional<Setting> idle_module_retention;
  // True if the module that seems unused may run after all, because Tempo's flags are unknown.
  bool may_idle_module_run = false;
  // True if the file gives the backend workers another retention than the scheduler. Tempo's charts
  // copy the scheduler's to the workers, unless their values set the workers' own key.
  bool has_own_worker_retention = false;
  TenantBlock defaults;
  std::vector<TenantBlock> blocks;  // sorted by tenant name
  Setting overrides_path;
  // `unknown_tenants.missing` says why `blocks` may be incomplete. It is empty if `blocks` is
  // complete.
  Setting unknown_tenants;

  // Returns false if `blocks` may be incomplete, for example because the overrides file is not
  // available or a ${VARIABLE} adds tenants.
  [[nodiscard]] bool are_all_tenants_known() const { return unknown_tenants.is_known(); }
  // Returns null if the tenant has no entry.
  [[nodiscard]] const TenantBlock* find_tenant_block(std::string_view tenant) const;
  // Returns the retention of the tenant with the entry `tenant_block`. For null, the "*" entry or
  // the defaults apply.
  [[nodiscard]] const Setting& retention_for_tenant_entry(const TenantBlock* tenant_block) const;
  [[nodiscard]] const Setting& retention_of(std::string_view tenant) const {
    return retention_for_tenant_entry(find_tenant_block(tenant));
  }
};

}  // namespace tempo_admission::tempo
