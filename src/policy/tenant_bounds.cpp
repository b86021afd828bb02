#include "tempo_admission/policy/tenant_bounds.hpp"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <functional>
#include <iterator>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "policy/judge/files/held_files.hpp"
#include "policy/model/limit_exceptions.hpp"
#include "policy/model/limit_value.hpp"
#include "policy/model/model.hpp"
#include "policy/model/text_rule.hpp"
#include "policy/tenants/field_limits.hpp"
#include "tempo_admission/kube/planned_object.hpp"
#include "tempo_admission/policy/assumptions.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/field.hpp"

namespace tempo_admission::policy {
namespace {

std::vector<Limit> collect_limits_with_bounds(const Policy& policy,
                                              const kube::PlannedObject& config_map,
                                              std::string_view namespace_name,
                                              std::chrono::sys_seconds now) {
  if (exempts_namespace(policy, namespace_name)) return {};
  const Model& model = policy.model();
  const auto known_namespace =
      namespace_name.empty() ? std::nullopt : std::optional(namespace_name);
  std::vector<Limit> limits = limits_at(known_namespace, now, model.retention);
  for (Limit& limit : limits) limit.path = retention_field;
  for (const std::size_t rule_index :
       find_rules_for_planned_object(model, TextFormat::overrides, config_map, namespace_name))
    std::ranges::move(limits_at(known_namespace, now, model.texts[rule_index].limits),
                      std::back_inserter(limits));
  std::erase_if(limits, [](const Limit& limit) {
    return limit.mode == Mode::off || (!limit.min && !limit.max);
  });
  return limits;
}

void tighten_bound(std::optional<NumericBound>& bound,
                   const std::optional<tempo::FieldValue>& candidate, const auto& is_tighter) {
  const auto number = candidate ? number_in(*candidate) : std::nullopt;
  if (number && (!bound || is_tighter(*number, bound->number)))
    bound = NumericBound{static_cast<double>(*number), candidate->text};
}

}  // namespace

std::map<std::string, BoundsByField> compute_tenant_bounds(const Policy& policy,
                                                           const std::vector<std::string>& tenants,
                                                           const kube::PlannedObject& config_map,
                                                           std::string_view namespace_name,
                                                           std::chrono::sys_seconds now) {
  const std::vector<Limit> limits =
      collect_limits_with_bounds(policy, config_map, namespace_name, now);
  std::map<std::string, BoundsByField> by_tenant;
  for (const std::string& tenant : tenants) {
    BoundsByField& bounds = by_tenant[tenant];
    for (const Limit& limit : limits) {
      if (!is_under_limit(tenant, limit)) continue;
      tighten_bound(bounds[limit.path].min, limit.min, std::greater());
      tighten_bound(bounds[limit.path].max, limit.max, std::less());
    }
  }
  return by_tenant;
}

bool is_unlimited_at_zero(std::string_view path) {
  return zero_means(path) == ZeroMeans::unlimited;
}

}  // namespace tempo_admission::policy
