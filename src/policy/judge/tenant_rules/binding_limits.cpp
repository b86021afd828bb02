#include "policy/judge/tenant_rules/binding_limits.hpp"

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "policy/judge/files/selecting_rules.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/text_rule.hpp"
#include "policy/tenants/comparison_cost.hpp"
#include "policy/tenants/field_limits.hpp"
#include "policy/tenants/tenant_fields.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::policy {

std::vector<Limit> BindingLimits::of_all_tenants() const {
  const TextRule& own = config_map_.rule;
  const auto is_own_key = [&](const std::string& key) { return is_one_of(key, own.keys); };
  std::vector<Limit> all;
  for (const TextRule& rule : config_map_.review.rules) {
    const bool checks_file = rule.format == own.format &&
                             std::ranges::any_of(rule.keys, is_own_key) &&
                             is_for_request(rule, config_map_.review) &&
                             selects(rule.filter, config_map_.request.object, config_map_.request);
    if (checks_file && rule.mode >= own.mode)
      std::ranges::move(config_map_.limits_here(rule.limits), std::back_inserter(all));
  }
  for (Limit& limit : config_map_.limits_here(config_map_.model.retention))
    all.emplace_back(std::move(limit)).path = retention_field;
  std::erase_if(all, [&](const Limit& limit) { return limit.mode < own.mode; });
  config_map_.readings.after.effort().spend(steps_of(all.size() * for_tenant), comparing);
  return all;
}

std::vector<const Limit*> BindingLimits::of(const tempo::Tenant& tenant, std::string_view path) {
  constexpr std::uint64_t for_pair_of_values = 60;  // instructions
  if (!all_) all_ = of_all_tenants();
  Effort& effort = config_map_.readings.after.effort();
  std::vector<const Limit*> found;
  if (!effort.spend(steps_for_limits(*all_, {&tenant, 1}) + steps_of(for_finding), comparing))
    return found;
  std::uint64_t values = 0;
  for (const Limit& limit : *all_) {
    const bool is_about_path = forbids(limit, path) || is_at_or_below(path, limit.path) ||
                               is_at_or_below(limit.path, path);
    if (!is_about_path || !is_for(limit, tenant)) continue;
    found.push_back(&limit);
    values += limit.allowed.size() + 2;
  }
  if (!effort.spend(steps_of(values * values * for_pair_of_values), comparing)) found.clear();
  return found;
}

}  // namespace tempo_admission::policy
