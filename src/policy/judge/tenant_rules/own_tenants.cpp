// A rule can keep each namespace to its own tenants, with an allowed name such as
// "{{ namespace }}_*". In the namespace `shop`, an entry for the tenant `billing_eu` is then
// foreign. A team may remove a foreign entry from its overrides file without confirming that the
// tenant might lose traces.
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
namespace {

// A budget of work bounds each review. This charges it for matching one tenant's name and for
// searching the policy's suppressions, and returns whether the budget suffices.
bool pay_for_name_check(const ConfigMapUnderRule& config_map, std::optional<std::string_view> owner,
                        std::string_view tenant) {
  const auto cost_of_matching =
      steps_for_names(config_map.rule, owner, {TenantName{.name = tenant, .position = Position()}});
  const auto cost_of_searching =
      steps_of(for_finding + config_map.findings.collector().instructions());
  Effort& budget = config_map.readings.after.effort();
  return budget.spend(cost_of_matching + cost_of_searching, /*doing=*/comparing);
}

}  // namespace

// Outside a cluster, the input may name no namespace, and is then reviewed in an assumed namespace.
// Such a guess must not decide who owns a tenant, so the result is nullopt.
std::optional<std::string_view> owning_namespace(const Review& review) {
  const bool is_manifest_without_namespace = review.terms.assumes_namespace;
  if (is_manifest_without_namespace) return std::nullopt;
  return review.known_namespace();  // This is nullopt for a plain file without a namespace.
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

// An entry is foreign only if the rule really refuses it: the rule selects the ConfigMap before and
// after the write, and the policy neither suppresses the finding nor lowers it to a warning.
bool is_foreign_entry(const ConfigMapUnderRule& config_map, std::string_view tenant) {
  const TextRule& rule = config_map.rule;
  if (rule.names.allow_by_namespace.empty() || !config_map.was_selected || !config_map.is_selected)
    return false;
  const auto owner = owning_namespace(config_map.review);
  // Without budget the safe answer is no, which spares nobody a confirmation.
  if (!pay_for_name_check(config_map, owner, tenant)) return false;
  const bool is_wildcard = tenant == "*";
  const bool is_allowed = is_wildcard ? rule.names.wildcard != WildcardTenant::forbidden
                                      : matches_any(allowed_names(rule.names, owner), tenant);
  const FindingInfo& refusal =
      is_wildcard ? code::tenants_wildcard_forbidden : code::tenants_name_not_allowed;
  const FindingCollector& collector = config_map.findings.collector();
  return !is_allowed && collector.is_error_for(refusal, tenant);
}

}  // namespace tempo_admission::policy
