// Serves the rules that keep each namespace to its own tenants, by {{ namespace }} in the allowed
// names. An entry is foreign if such a rule refuses its tenant in this namespace.
#include "policy/judge/tenant_rules/own_tenants.hpp"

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

std::optional<std::string_view> owning_namespace(const Review& review) {
  return review.terms.assumes_namespace ? std::nullopt : review.known_namespace();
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

bool is_foreign_entry(const ConfigMapUnderRule& config_map, std::string_view tenant) {
  const TextRule& rule = config_map.rule;
  if (rule.names.allow_by_namespace.empty() || !config_map.was_selected || !config_map.is_selected)
    return false;
  const auto owner = owning_namespace(config_map.review);
  const FindingCollector& collector = config_map.findings.collector();
  // Matching the name and searching the suppressions are paid from the review's budget of work.
  // A foreign entry is easier to remove, so without budget the safe answer is no.
  const auto steps =
      steps_for_names(rule, owner, {TenantName{.name = tenant, .position = Position()}}) +
      steps_of(for_finding + collector.instructions());
  if (!config_map.readings.after.effort().spend(steps, comparing)) return false;
  const bool is_wildcard = tenant == "*";
  const bool is_allowed = is_wildcard ? rule.names.wildcard != WildcardTenant::forbidden
                                      : matches_any(allowed_names(rule.names, owner), tenant);
  const FindingInfo& refusal =
      is_wildcard ? code::tenants_wildcard_forbidden : code::tenants_name_not_allowed;
  return !is_allowed && collector.is_error_for(refusal, tenant);
}

}  // namespace tempo_admission::policy
