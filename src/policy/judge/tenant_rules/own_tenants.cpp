// A rule can restrict each namespace to its own tenants, with an allowed name such as "{{ namespace
// }}_*". In the namespace `shop`, an entry for the tenant `billing_eu` is then foreign. A team may
// remove a foreign entry from its overrides file without confirming that the tenant might lose
// traces.
#include "policy/judge/tenant_rules/own_tenants.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/review.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/text_rule.hpp"
#include "policy/tenants/comparison_cost.hpp"
#include "policy/tenants/tenant_names.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/finding_collector.hpp"

namespace tempo_admission::policy {
namespace {

// Charges the review's budget of work for checking one tenant's name, and returns whether the
// budget suffices. The budget counts steps, and steps_of() converts CPU instructions to steps.
bool charge_for_name_check(const ConfigMapUnderRule& config_map,
                           std::optional<std::string_view> owner, std::string_view tenant) {
  const std::uint64_t steps_to_match_name =
      steps_for_names(config_map.rule, owner, {TenantName{.name = tenant, .position = Position()}});
  constexpr std::uint64_t instructions_per_finding = for_finding;
  const std::uint64_t instructions_to_search_suppressions =
      config_map.findings.collector().instructions();
  const std::uint64_t steps = steps_to_match_name + steps_of(instructions_per_finding +
                                                             instructions_to_search_suppressions);
  Effort& budget = config_map.readings.after.effort();
  return budget.spend(steps, /*doing=*/comparing);
}

}  // namespace

// Returns the value of {{ namespace }}, or nullopt if an offline check was given no namespace.
std::optional<std::string_view> owning_namespace(const Review& review) {
  // A manifest without a namespace gets a default, and known_namespace() would return that default.
  // Such a guess must not decide who owns a tenant.
  if (review.terms.assumes_namespace) return std::nullopt;
  return review.known_namespace();
}

void warn_of_unknown_owner(ConfigMapUnderRule& config_map) {
  if (config_map.rule.names.allow_by_namespace.empty() || !config_map.is_selected ||
      owning_namespace(config_map.review))
    return;
  config_map.findings.note(
      config_map.rule.keys.front(),
      diagnostic(code::tenants_name_not_allowed, Position(),
                 "the tenants' names were not checked, because the namespace is not known",
                 "pass --namespace"),
      {Evidence::advice});
}

// Returns whether the entry is for another team's tenant, and the rule would really refuse it. So
// the rule must select the ConfigMap before and after the write, and the finding must be an
// unsuppressed error.
bool is_foreign_entry(const ConfigMapUnderRule& config_map, std::string_view tenant) {
  const TextRule& rule = config_map.rule;
  if (rule.names.allow_by_namespace.empty() || !config_map.was_selected || !config_map.is_selected)
    return false;
  const auto owner = owning_namespace(config_map.review);
  // If the budget runs out, the entry counts as the team's own, and keeps its usual protection.
  if (!charge_for_name_check(config_map, owner, tenant)) return false;
  const bool is_wildcard = tenant == "*";
  const bool is_allowed = is_wildcard ? rule.names.wildcard != WildcardTenant::forbidden
                                      : matches_any(allowed_names(rule.names, owner), tenant);
  const FindingInfo& refusal =
      is_wildcard ? code::tenants_wildcard_forbidden : code::tenants_name_not_allowed;
  const FindingCollector& collector = config_map.findings.collector();
  return !is_allowed && collector.is_error_for(refusal, tenant);
}

}  // namespace tempo_admission::policy
