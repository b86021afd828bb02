// Finds the policy's limits on one field of a tenant, for the checks under a rule's `changes`.
//
// The two can conflict: a limit may demand that a rate drops from 100 to 10, while `maxChange`
// allows only 50% in one write. The limit then wins, so that the tenant can be corrected.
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

// Collects the limits of all rules that check the same file, and the policy's limits on retention.
// It skips those in a weaker mode than the current rule's, such as warn beside enforce. It borrows
// the ConfigMap, and spends the budget of work for its new files.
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
  // The result of of() points into this list.
  std::list<Limit> refusing_limits_;
};

}  // namespace tempo_admission::policy
