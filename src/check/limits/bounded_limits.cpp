#include "tempo_admission/check/bounded_limits.hpp"

#include <limits>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/base/words.hpp"
#include "tempo_admission/check/cluster_texts.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/resolved_installation.hpp"
#include "tempo_admission/check/tenant_limits.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/policy/multitenancy.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/tenant_bounds.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/retentions.hpp"
#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::check {
namespace {

LimitWithPolicyBounds to_limit_table_cell(std::string_view path, const Limit& limit) {
  if (limit.from == Limit::From::unknown) return {limit.text, std::nullopt};
  const double number =
      limit.value.is_number() ? limit.value.get<double>() : static_cast<double>(limit.size);
  if (limit.size == tempo::infinite_retention ||
      (number <= 0 && policy::is_unlimited_at_zero(path)))
    return {"unlimited", std::numeric_limits<double>::infinity()};
  return {limit.text, number};
}

// Returns a tenant's limit. If the tenant has no metrics-generator processors, an omitted generator
// limit is shown as "no processors" and not as "unlimited", because nothing is generated.
LimitWithPolicyBounds build_limit_cell_for_tenant(const TenantLimits& limits,
                                                  const std::string& tenant,
                                                  std::string_view path) {
  const Limit& limit = limits.of(tenant, path);
  const bool omits_generator_cap =
      path.starts_with("metrics_generator.") && policy::is_unlimited_at_zero(path) &&
      (limit.from == Limit::From::unset || limit.from == Limit::From::builtin);
  if (omits_generator_cap && !limits.has_overrides_api) {
    const Limit& processors = limits.of(tenant, "metrics_generator.processors");
    if (processors.from != Limit::From::unknown && processors.value.empty())
      return {"no processors", std::nullopt};
  }
  return to_limit_table_cell(path, limit);
}

std::vector<std::string> fields_to_show(
    const TenantLimits& limits, const std::map<std::string, policy::BoundsByField>& by_tenant) {
  std::vector<std::string> fields;
  for (const MainTenantLimit& main : main_limits)
    if (main.is_number) fields.emplace_back(main.path);
  for (const auto& [tenant, by_field] : by_tenant)
    for (const auto& [path, bounds] : by_field)
      if (limits.omitted.contains(path) && !is_one_of(path, fields)) fields.push_back(path);
  return fields;
}

std::string release_name(const discovery::Installation& tempo) {
  const std::string label = "app.kubernetes.io/instance";
  for (const discovery::WorkloadContainer& reader : tempo.readers)
    for (const std::string& pod_label : reader.labels)
      if (pod_label.starts_with(label + '=')) return pod_label.substr(label.size() + 1);
  for (const discovery::TempoFile& file : tempo.files)
    if (file.labels.contains(label)) return file.labels.at(label);
  return tempo.name;
}

bool is_single_tenant(const policy::Policy& policy, const CheckOptions& options,
                      const ResolvedInstallation& tempo) {
  const policy::Multitenancy multitenancy =
      multitenancy_of(policy, setup_with_chosen_tempo_version(policy, options.tempo, tempo));
  return !multitenancy.is_on && multitenancy.missing.empty();
}

BoundedTable build_limits_table_with_bounds(const policy::Policy& policy,
                                            const CheckOptions& options,
                                            const ResolvedInstallation& tempo) {
  TenantLimits limits = compute_tenant_limits(policy, options.tempo, tempo);
  std::vector<std::string> names;
  for (const auto& [name, block] : limits.tenants) names.push_back(name);
  if (is_single_tenant(policy, options, tempo)) {
    names = {"single-tenant"};
    limits.notes.insert("multitenancy is off, so all traces belong to the tenant 'single-tenant'");
  }
  if (find_overrides_file_mounted_with_sub_path(tempo.installation) != nullptr)
    limits.notes.insert(
        "the overrides are mounted with subPath, so each pod keeps the limits that it started "
        "with");
  auto bounds = policy::compute_tenant_bounds(
      policy, names, tempo.object_holding_file(policy::TextFormat::overrides),
      tempo.namespace_name(), options.now.value());
  BoundedTable table{tempo.installation.place, limits.notes, fields_to_show(limits, bounds)};
  table.name = release_name(tempo.installation);
  tempo::redact_urls(table.name);
  table.namespace_name = tempo.namespace_name();
  table.is_rate_per_distributor = limits.is_rate_per_distributor();
  for (const std::string& name : names) {
    TenantLimitsRow& tenant = table.tenants.emplace_back(TenantLimitsRow{name});
    tempo::redact(tenant.name);
    tempo::redact_urls(tenant.name);
    for (const std::string& path : table.fields)
      tenant.limits.emplace_back(build_limit_cell_for_tenant(limits, name, path)).bounds =
          bounds[name][path];
  }
  return table;
}

}  // namespace

std::vector<BoundedTable> bounded_limits(const policy::Policy& policy, const CheckOptions& options,
                                         const std::vector<ResolvedInstallation>& tempos) {
  std::vector<BoundedTable> tables;
  for (const ResolvedInstallation& tempo : tempos)
    tables.push_back(build_limits_table_with_bounds(policy, options, tempo));
  return tables;
}

}  // namespace tempo_admission::check
