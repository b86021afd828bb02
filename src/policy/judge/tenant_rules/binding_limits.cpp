// Collects the policy's limits on one field of a tenant. A change that such a limit demands is
// allowed even if a rule's `maxChange` would forbid it. The work is paid from the effort, which is
// the new object's budget. for_tenant and for_finding are costs in CPU instructions.
#include "policy/judge/tenant_rules/binding_limits.hpp"

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <string>
#include <string_view>
#include <vector>

#include "policy/judge/files/selecting_rules.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/text_rule.hpp"
#include "policy/tenants/comparison_cost.hpp"
#include "policy/tenants/field_limits.hpp"
#include "policy/tenants/max_change.hpp"
#include "policy/tenants/tenant_fields.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/finding_collector.hpp"
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::policy {
namespace {

// Returns the path of the limited field in a tenant's entry. A limit on retention has a path of its
// own in the policy, which is translated here.
std::string_view field_in_entry(const Limit& limit) {
  return limit.path == retention_path ? retention_field : limit.path;
}

}  // namespace

std::vector<Limit> BindingLimits::collect_limits_of_file() const {
  const TextRule& current_rule = config_map_.rule;
  const auto is_key_of_current_rule = [&](const std::string& key) {
    return is_one_of(key, current_rule.keys);
  };
  std::vector<Limit> collected;
  for (const TextRule& rule : config_map_.review.rules) {
    const bool checks_file = rule.format == current_rule.format &&
                             std::ranges::any_of(rule.keys, is_key_of_current_rule) &&
                             is_for_request(rule, config_map_.review) &&
                             selects(rule.filter, config_map_.request.object, config_map_.request);
    if (checks_file && rule.mode >= current_rule.mode)
      std::ranges::move(config_map_.limits_here(rule.limits), std::back_inserter(collected));
  }
  std::ranges::move(config_map_.limits_here(config_map_.model.retention),
                    std::back_inserter(collected));
  std::erase_if(collected, [&](const Limit& limit) { return limit.mode < current_rule.mode; });
  config_map_.readings.after.effort().spend(steps_of(collected.size() * for_tenant), comparing);
  return collected;
}

// Returns the limit with only the demands, such as `min` or `max`, that can refuse this tenant. The
// policy waives a demand by suppressing its finding, or by lowering the finding's severity.
Limit BindingLimits::without_waived_demands(Limit limit, std::string_view tenant,
                                            std::string_view path) const {
  const FindingCollector& collector = config_map_.findings.collector();
  const auto is_waived = [&](const FindingInfo& breach) {
    return !collector.is_error_for(breach, tenant,
                                   limit.path == retention_path ? retention_path : path);
  };
  for (const Demand& demand : limit_demands)
    if (demand.is_made_by(limit) && is_waived(*demand.breach)) demand.remove_from(limit);
  if (!limit.allowed_fields.empty() && is_waived(code::tenants_forbidden_field))
    limit.allowed_fields.clear();
  limit.path = std::string(field_in_entry(limit));
  return limit;
}

FieldLimits BindingLimits::of(const tempo::Tenant& tenant, std::string_view path) {
  constexpr std::uint64_t instructions_per_value_pair = 60;
  if (!limits_of_file_) limits_of_file_ = collect_limits_of_file();
  Effort& effort = config_map_.readings.after.effort();
  if (!effort.spend(steps_for_limits(*limits_of_file_, {&tenant, 1}) + steps_of(for_finding),
                    comparing))
    return FieldLimits();
  const std::uint64_t waiver_instructions =
      for_finding + (limit_demands.size() * config_map_.findings.collector().instructions());
  FieldLimits limits;
  std::uint64_t value_count = 0;
  refusing_limits_.clear();
  for (const Limit& limit : *limits_of_file_) {
    const std::string_view field = field_in_entry(limit);
    const bool is_about_path =
        forbids(limit, path) || is_at_or_below(path, field) || is_at_or_below(field, path);
    if (!is_about_path || !is_for(limit, tenant)) continue;
    if (!effort.spend(steps_of(waiver_instructions), comparing)) return FieldLimits();
    limits.written.push_back(&limit);
    limits.refusing.push_back(
        &refusing_limits_.emplace_back(without_waived_demands(limit, tenant.name, path)));
    value_count += limit.allowed.size() + 2;  // The two are `min` and `max`.
  }
  // This pays for the caller's work, which may compare each bound or allowed value with each other.
  if (!effort.spend(steps_of(value_count * value_count * instructions_per_value_pair), comparing))
    return FieldLimits();
  return limits;
}

}  // namespace tempo_admission::policy
