#include "policy/judge/tenant_rules/operator_entries.hpp"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

#include "policy/judge/config_map_under_rule.hpp"
#include "policy/tenants/field_limits.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/rollouts.hpp"
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::policy {
namespace {

// The tenant fields that every version of the operator writes. Source: the rows of `tenant` in
// src/helm/charts/tempo-operator.yaml.
constexpr auto fields_of_tempo_stack = std::to_array<std::string_view>(
    {"ingestion.burst_size_bytes", "ingestion.rate_limit_bytes", "ingestion.max_traces_per_user",
     "read.max_bytes_per_tag_values_query", "read.max_search_duration",
     "compaction.block_retention"});

// Returns the violation's path without the tenant's name in front.
std::string_view path_in_entry(const Diagnostic& violation, const tempo::Tenant& tenant) {
  return std::string_view(violation.path)
      .substr(std::min(tenant.name.size() + 1, violation.path.size()));
}

bool can_tempo_stack_set(std::string_view path) {
  return std::ranges::any_of(fields_of_tempo_stack, [path](std::string_view field) {
    return is_at_or_below(field, path);
  });
}

}  // namespace

bool spare_operator_entry(ConfigMapUnderRule& config_map, Mode mode, const tempo::Tenant& tenant,
                          const Diagnostic& violation) {
  if (!is_managed_by_operator(config_map.request.object)) return false;
  const std::string_view path = path_in_entry(violation, tenant);
  if (tenant.field(path) != nullptr || can_tempo_stack_set(path)) return false;
  const bool lacks_generator_cap =
      violation.code == code::tenants_unlimited.code && path.starts_with("metrics_generator.");
  if (lacks_generator_cap && makes_no_metrics(tenant)) return true;
  // Do not exempt a real ConfigMap from here on, because any user can put the operator's label on
  // it.
  if (config_map.review.holder.is == Holder::Is::object) return false;
  Diagnostic warning = violation;
  warning.tenant_name = tenant.name;
  warning.hint = "a TempoStack cannot set it; list the tenant in the limit's 'except'";
  config_map.findings.note_in_mode(mode, config_map.rule.keys.front(), std::move(warning),
                                   {Evidence::advice});
  return true;
}

}  // namespace tempo_admission::policy
