// A rule's restrictions under `changes` give way to the limits of all rules that check the same
// file, and to those under `retention`. A limit in a weaker mode is only being tried, and relaxes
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

// Looks up those limits. It borrows the ConfigMap, and spends the budget of work for its new files.
class BindingLimits {
 public:
  explicit BindingLimits(const ConfigMapUnderRule& config_map) : config_map_(config_map) {}

  // Returns the tenant's limits at, above or below the path. They are valid until the next call.
  [[nodiscard]] FieldLimits of(const tempo::Tenant& tenant, std::string_view path);

 private:
  [[nodiscard]] std::vector<Limit> collect_limits_of_file() const;
  [[nodiscard]] Limit without_waived_demands(Limit limit, std::string_view tenant,
                                             std::string_view path) const;

  const ConfigMapUnderRule& config_map_;
  // These are collected on first use, because few writes need them.
  std::optional<std::vector<Limit>> limits_of_file_;
  std::list<Limit> refusing_limits_;
};

}  // namespace tempo_admission::policy
