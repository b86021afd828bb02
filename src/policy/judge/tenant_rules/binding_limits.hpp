// The limits to which the `changes` of a rule give way: those of all rules that check the same
// file, and those under `retention`. A limit in a lower mode is only being tried, and relaxes
// nothing.
#pragma once

#include <list>
#include <optional>
#include <string_view>
#include <vector>

#include "policy/judge/config_map_under_rule.hpp"
#include "policy/model/text_rule.hpp"
#include "policy/tenants/max_change.hpp"
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::policy {

// Borrows the ConfigMap, and charges the effort for its new files.
class BindingLimits {
 public:
  explicit BindingLimits(const ConfigMapUnderRule& config_map) : config_map_(config_map) {}

  // Those of the tenant at, above or below the path. They live until the next call.
  [[nodiscard]] FieldLimits of(const tempo::Tenant& tenant, std::string_view path);

 private:
  [[nodiscard]] std::vector<Limit> of_all_tenants() const;
  [[nodiscard]] Limit without_waived_demands(Limit limit, std::string_view tenant,
                                             std::string_view path) const;

  const ConfigMapUnderRule& config_map_;
  std::optional<std::vector<Limit>> all_;  // Few writes need them.
  std::list<Limit> refusing_;
};

}  // namespace tempo_admission::policy
