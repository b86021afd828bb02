// How long a Tempo keeps the traces of each tenant.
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

// A tenant's block, or the defaults. Tempo takes one block for a tenant, and inherits nothing.
struct TenantBlock {
  std::string_view tenant = {};
  Position position = {};
  std::optional<Setting> retention = {};  // nullopt: that of the process applies
};

// Borrows the names of the tenants.
struct Retentions {
  Setting of_process;          // 0 deletes every block
  Setting compactor_disabled;  // the process deletes nothing
  // What the file sets for the other one of compactor and workers, which Tempo 2.8 to 2.10 both
  // load.
  std::optional<Setting> idle_module_retention;
  bool may_idle_module_run = false;  // no flag is known, and the file may be meant for that module
  TenantBlock defaults;
  std::vector<TenantBlock> blocks;  // by name
  Setting overrides_path;
  Setting unknown_tenants;  // it is known if there are no others

  // False if `blocks` may lack some, as when the overrides file is not at hand or a ${VARIABLE}
  // adds tenants.
  [[nodiscard]] bool has_all_entries() const { return unknown_tenants.is_known(); }
  // Null if the tenant has none of its own.
  [[nodiscard]] const TenantBlock* find_tenant_block(std::string_view tenant) const;
  // For a tenant with this block of its own, or without one.
  [[nodiscard]] const Setting& retention_for_block(const TenantBlock* own) const;
  [[nodiscard]] const Setting& retention_of(std::string_view tenant) const {
    return retention_for_block(find_tenant_block(tenant));
  }
};

}  // namespace tempo_admission::tempo
