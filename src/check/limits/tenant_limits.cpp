#include "tempo_admission/check/tenant_limits.hpp"

#include <algorithm>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "check/limits/limit_text.hpp"
#include "check/limits/possible_configs.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/check/resolved_installation.hpp"
#include "tempo_admission/discovery/nearest.hpp"
#include "tempo_admission/policy/assumptions.hpp"
#include "tempo_admission/policy/chosen_version.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/suppression.hpp"
#include "tempo_admission/policy/unknown_values.hpp"
#include "tempo_admission/tempo/field.hpp"
#include "tempo_admission/tempo/overrides.hpp"
#include "tempo_admission/tempo/settings.hpp"
#include "tempo_admission/tempo/tenant.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::check {
namespace {

// Determines which tenant limits are uncertain because part of the installation is unknown, such as
// an unread Helm value. The `gaps` passed to the constructor must outlive this object.
struct UnknownLimits {
  explicit UnknownLimits(std::span<const Gap> gaps) {
    for (const Gap& gap : gaps) {
      has_unrecorded_chart |= gap.is_from_unrecorded_chart;
      if (gap.kind == GapKind::file || gap.is_from_unrecorded_chart) continue;
      policy::UnknownHelmValue value(gap.only_value);
      if (gap.kind == GapKind::patch || gap.only_value.empty() ||
          !value.has_known_effect_on_tenant_limits()) {
        all_unknown = true;
        continue;
      }
      values.push_back(std::move(value));
      has_variables |= gap.variable.starts_with("${");
    }
  }

  // Returns true if the limit at `path` is unknown for the tenant whose overrides entry is `block`.
  // If `block` is null, it answers for the default value, which is set outside the entries of all
  // `tenants`.
  [[nodiscard]] bool includes(std::string_view path, const tempo::Tenant* block,
                              std::span<const tempo::Tenant> tenants) const {
    return all_unknown || std::ranges::any_of(values, [&](const policy::UnknownHelmValue& value) {
             const auto is_in_tenant = [&](const tempo::Tenant& tenant) {
               return value.is_in_overrides_of(tenant.name);
             };
             return value.sets_tenant_limit(path) &&
                    (block ? is_in_tenant(*block) : std::ranges::none_of(tenants, is_in_tenant));
           });
  }

  // Returns `limit`, or an unknown limit if it is a default of a chart release that has no
  // record. Values that the user wrote stay known, because any chart passes them on.
  [[nodiscard]] Limit unknown_if_chart_dependent(Limit limit) const {
    return has_unrecorded_chart && limit.place.file.empty() ? Limit() : std::move(limit);
  }

  std::vector<policy::UnknownHelmValue> values;
  bool has_unrecorded_chart = false;
  bool all_unknown = false;
  // True if a deployment tool fills in variables that look like Tempo's own `${NAME}`.
  bool has_variables = false;
};

Limit limit_when_tenant_entry_omits_it(Limit omitted, const Limit& without_block) {
  if (omitted.value.is_null()) return omitted;
  omitted.from = Limit::From::unset;
  const bool loses_default =
      without_block.from != Limit::From::unknown && without_block.value != omitted.value;
  if (loses_default) omitted.uninherited_default = without_block.text;
  return omitted;
}

void add_default_and_omitted_limits(const PossibleConfigs& configs, const UnknownLimits& unknown,
                                    TenantLimits& table) {
  const tempo::Tenant empty_block{};
  const tempo::OverridesJudgement& file = configs.overrides();
  for (const std::string_view known_field : tempo::known_fields()) {
    const std::string path(known_field);
    const auto without_block = configs.limit(nullptr, path);
    if (!without_block) continue;
    const bool is_unknown = unknown.includes(path, nullptr, file.tenants);
    const Limit for_others =
        is_unknown ? Limit() : unknown.unknown_if_chart_dependent(*without_block);
    table.tenants["*"][path] = file.hides_tenants ? Limit() : for_others;
    Limit omitted = configs.limit(&empty_block, path).value();
    // A limit that a tenant's entry omits is usually zero, whatever the chart. Only if Tempo falls
    // back to a default can an unknown chart release change it.
    if (omitted.from != Limit::From::unset) omitted = unknown.unknown_if_chart_dependent(omitted);
    table.omitted[path] =
        is_unknown ? Limit() : limit_when_tenant_entry_omits_it(omitted, for_others);
  }
}

// Returns true if a variable could set the limit at `path`. The variable may also replace an
// enclosing section, or one entry of the limit's map.
bool has_variable_at(const std::string& path, const tempo::Tenant& block) {
  const auto overlaps = [&](const tempo::Field& field) {
    return path.starts_with(field.path) || field.path.starts_with(path + '.');
  };
  return std::ranges::any_of(block.placeholders, overlaps) ||
         std::ranges::any_of(block.fields, [&](const tempo::Field& field) {
           return field.value.has_placeholder && overlaps(field);
         });
}

bool may_disable_compaction(const tempo::Tenant& block) {
  const std::string path = "compaction.compaction_disabled";
  const tempo::Field* field = block.field(path);
  return has_variable_at(path, block) || (field != nullptr && field->value.text == "true");
}

// Returns the limits that the tenant's entry `block` sets, or may set through unknown values.
Limits limits_set_by_tenant_entry(const tempo::Tenant& block, const PossibleConfigs& configs,
                                  const UnknownLimits& unknown, const Limits& omitted) {
  Limits limits;
  if (unknown.all_unknown) return limits;
  for (const auto& [path, if_omitted] : omitted) {
    const bool is_set =
        block.field(path) != nullptr || (path == retention_limit && may_disable_compaction(block));
    if (has_variable_at(path, block) || unknown.includes(path, &block, {}))
      limits[path] = {};
    else if (is_set)
      limits[path] = unknown.unknown_if_chart_dependent(configs.limit(&block, path).value());
  }
  return limits;
}

// Returns the reasons, other than gaps, why some limits are unknown.
std::set<std::string> explain_unknown_limits(const policy::ChosenVersion& chosen_version,
                                             const PossibleConfigs& configs,
                                             const UnknownLimits& unknown) {
  std::set<std::string> notes;
  if (is_later(chosen_version.fit))
    notes.insert("this Tempo " +
                 std::string(chosen_version.fit == tempo::Fit::perhaps_later ? "may be" : "is") +
                 " newer than " + exact_name(chosen_version.version) +
                 ": it may have more limits, and other defaults");
  if (!configs.has_config()) notes.insert("tempo.yaml is not known");
  const bool are_values_known = !unknown.all_unknown && unknown.values.empty();
  if (are_values_known && !configs.can_tempo_run_with_files())
    notes.insert("Tempo does not run with these files; 'tempo-admission check' says why");
  if (configs.overrides().hides_tenants) notes.insert("not all of the overrides file is known");
  return notes;
}

// Adds the declared tokens to one installation's table. A declaration does not say which
// installation it is for, so the one whose file is closest in the directory tree is chosen.
void add_declared_tokens_to_nearest_table(const ResolvedInstallation& declaration,
                                          std::vector<TenantLimits>& tables) {
  auto declared = declared_objects(&declaration);
  const auto closeness = [&file =
                              declaration.installation.place.file](const TenantLimits& candidate) {
    return discovery::path_closeness(candidate.installation.place.file, file);
  };
  auto& tokens = std::ranges::max_element(tables, {}, closeness)->tokens;
  for (const auto& [name, tenant] : declared.tenants)
    tokens.try_emplace(name, nlohmann::json::array());
  for (const auto& [name, token] : declared.tokens) {
    const auto& access = declared.access_policies[token.access_policy];
    if (!token.is_active || !access.is_active) continue;
    nlohmann::json facts = {{"name", name}, {"scopes", access.scopes}};
    if (!token.expiration.empty()) facts["expiration"] = token.expiration;
    for (const auto& realm : access.realms)
      if (declared.tenants[realm.tenant].is_active &&
          std::ranges::count(tokens[realm.tenant], facts) == 0)
        tokens[realm.tenant].push_back(facts);
  }
}

}  // namespace

std::string column_title_for_field(std::string_view path) {
  const auto* const main = std::ranges::find(main_limits, path, &MainTenantLimit::path);
  return std::string(main == main_limits.end() ? path : main->title);
}

TenantLimits compute_tenant_limits(const policy::Policy& policy, const policy::Terms& terms,
                                   const ResolvedInstallation& resolved) {
  const policy::ChosenVersion chosen_version =
      setup_with_chosen_tempo_version(policy, terms, resolved).version.value();
  std::vector<tempo::Version> versions = chosen_version.other_versions;
  versions.push_back(chosen_version.version);
  UnknownLimits unknown(resolved.setup.gaps);
  tempo::ConfigSettings process{chosen_version.process()};
  process.is_lifted = policy::lifts_among(policy::suppressions(policy));
  // Treat a deployment tool's variables as Tempo's own, so that the rest of the file still loads.
  process.expand_env =
      unknown.has_variables || policy::expands_env(policy, resolved.setup, terms).value_or(false);
  const PossibleConfigs configs(resolved, process, versions);
  unknown.all_unknown |= configs.has_multiple_overrides_files();

  TenantLimits table{resolved.installation,
                     explain_unknown_limits(chosen_version, configs, unknown)};
  for (const Gap& gap : resolved.setup.gaps) table.notes.insert(gap.reason);
  for (const Gap& key : resolved.installation.unknown_tool_keys) table.notes.insert(key.reason);
  if (const auto& assumptions = resolved.installation.chart_assumptions;
      !assumptions.release.empty())
    table.notes.insert(assumptions.describe());
  unknown.all_unknown |= !configs.can_tempo_run_with_files();
  add_default_and_omitted_limits(configs, unknown, table);
  table.lacks_persistent_volume = configs.lacks_persistent_volume();
  table.has_overrides_api = configs.is_enabled("overrides.user_configurable_overrides.enabled");
  table.sends_retry_hints = configs.is_enabled("distributor.retry_after_on_resource_exhausted");
  for (const tempo::Tenant& block : configs.overrides().tenants)
    table.tenants[block.name] = limits_set_by_tenant_entry(block, configs, unknown, table.omitted);
  for (const std::string& name : resolved.setup.tenant_names_replaced_by_gateway())
    if (name != "*") table.tenants.erase(name);
  for (const auto& [name, id] : resolved.setup.tenant_ids)
    table.tenants.try_emplace(id, table.tenants["*"]);
  return table;
}

std::vector<TenantLimits> tenant_limits(const policy::Policy& policy, const policy::Terms& terms,
                                        const ResolvedInstallations& installations) {
  std::vector<TenantLimits> tenants;
  for (const ResolvedInstallation& resolved : installations.tempos)
    tenants.push_back(compute_tenant_limits(policy, terms, resolved));
  for (const ResolvedInstallation& declaration : installations.declarations)
    add_declared_tokens_to_nearest_table(declaration, tenants);
  return tenants;
}

}  // namespace tempo_admission::check
