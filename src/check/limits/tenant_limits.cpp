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
#include "tempo_admission/policy/unknown_values.hpp"
#include "tempo_admission/tempo/field.hpp"
#include "tempo_admission/tempo/overrides.hpp"
#include "tempo_admission/tempo/settings.hpp"
#include "tempo_admission/tempo/tenant.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::check {
namespace {

// What the gaps of an installation leave unknown of its limits. Borrows the gaps.
struct UnknownLimits {
  explicit UnknownLimits(std::span<const Gap> gaps) {
    for (const Gap& gap : gaps) {
      is_chart_later |= gap.is_from_newer_chart;
      if (gap.kind == GapKind::file || gap.is_from_newer_chart) continue;
      policy::UnknownValue value(gap.only_value);
      if (gap.kind == GapKind::patch || gap.only_value.empty() || !value.has_known_effect()) {
        are_all = true;
        continue;
      }
      values.push_back(std::move(value));
      has_variables |= gap.variable.starts_with("${");
    }
  }

  // For a limit in this tenant's block, or without a block for one outside of all.
  [[nodiscard]] bool includes(std::string_view path, const tempo::Tenant* block,
                              std::span<const tempo::Tenant> tenants) const {
    return are_all || std::ranges::any_of(values, [&](const policy::UnknownValue& value) {
             const auto has_it = [&](const tempo::Tenant& one) {
               return value.is_in_overrides_of(one.name);
             };
             return value.sets_limit(path) &&
                    (block ? has_it(*block) : std::ranges::none_of(tenants, has_it));
           });
  }

  // A later chart may have other defaults, but passes on what the user has written.
  [[nodiscard]] Limit unless_up_to_chart(Limit limit) const {
    return is_chart_later && limit.place.file.empty() ? Limit() : std::move(limit);
  }

  std::vector<policy::UnknownValue> values;
  bool is_chart_later = false;
  bool are_all = false;
  bool has_variables = false;  // in Tempo's syntax, although a tool fills them in
};

Limit limit_if_omitted(Limit omitted, const Limit& without_block) {
  if (omitted.value.is_null()) return omitted;
  omitted.from = Limit::From::unset;
  const bool loses_default =
      without_block.from != Limit::From::unknown && without_block.value != omitted.value;
  if (loses_default) omitted.uninherited_default = without_block.text;
  return omitted;
}

void add_shared_limits(const PossibleConfigs& configs, const UnknownLimits& unknown,
                       TenantLimits& table) {
  const tempo::Tenant empty_block{};
  const tempo::OverridesJudgement& file = configs.overrides();
  for (const std::string_view known : tempo::known_fields()) {
    const std::string path(known);
    const auto without_block = configs.limit(nullptr, path);
    if (!without_block) continue;
    const bool is_unknown = unknown.includes(path, nullptr, file.tenants);
    const Limit for_others = is_unknown ? Limit() : unknown.unless_up_to_chart(*without_block);
    table.tenants["*"][path] = file.hides_tenants ? Limit() : for_others;
    Limit omitted = configs.limit(&empty_block, path).value();
    // A block that omits a limit gets zero, whatever the chart is, unless it falls back.
    if (omitted.from != Limit::From::unset) omitted = unknown.unless_up_to_chart(omitted);
    table.omitted[path] = is_unknown ? Limit() : limit_if_omitted(omitted, for_others);
  }
}

// A variable may stand for a section around the limit, or for an entry of its map.
bool has_variable_at(const std::string& path, const tempo::Tenant& block) {
  const auto overlaps = [&](const tempo::Field& one) {
    return path.starts_with(one.path) || one.path.starts_with(path + '.');
  };
  return std::ranges::any_of(block.placeholders, overlaps) ||
         std::ranges::any_of(block.fields, [&](const tempo::Field& one) {
           return one.value.has_placeholder && overlaps(one);
         });
}

bool may_disable_compaction(const tempo::Tenant& block) {
  const std::string path = "compaction.compaction_disabled";
  const tempo::Field* written = block.field(path);
  return has_variable_at(path, block) || (written != nullptr && written->value.text == "true");
}

// The limits in which the block may differ from one that omits everything.
Limits limits_of_block(const tempo::Tenant& block, const PossibleConfigs& configs,
                       const UnknownLimits& unknown, const Limits& omitted) {
  Limits limits;
  if (unknown.are_all) return limits;
  for (const auto& [path, if_omitted] : omitted) {
    const bool is_written =
        block.field(path) != nullptr || (path == retention_limit && may_disable_compaction(block));
    if (has_variable_at(path, block) || unknown.includes(path, &block, {}))
      limits[path] = {};
    else if (is_written)
      limits[path] = unknown.unless_up_to_chart(configs.limit(&block, path).value());
  }
  return limits;
}

// Why some limits are unknown, apart from gaps.
std::set<std::string> notes_on(const policy::ChosenVersion& chosen, const PossibleConfigs& configs,
                               const UnknownLimits& unknown) {
  std::set<std::string> notes;
  if (chosen.process().may_be_later())
    notes.insert("this Tempo " +
                 std::string(chosen.later == tempo::Later::perhaps ? "may be" : "is") +
                 " newer than " + exact_name(chosen.version) +
                 ": it may have more limits, and other defaults");
  if (!configs.has_config()) notes.insert("tempo.yaml is not known");
  const bool are_values_known = !unknown.are_all && unknown.values.empty();
  if (are_values_known && !configs.does_tempo_run())
    notes.insert("Tempo does not run with these files; 'tempo-admission check' says why");
  if (configs.overrides().hides_tenants) notes.insert("not all of the overrides file is known");
  return notes;
}

// A declaration does not name its Tempo, so the nearest one gets it.
void add_tokens(const ResolvedInstallation& found, std::vector<TenantLimits>& all) {
  auto declared = declared_objects(&found);
  const auto closeness = [&file = found.installation.place.file](const TenantLimits& one) {
    return discovery::path_closeness(one.installation.place.file, file);
  };
  auto& tokens = std::ranges::max_element(all, {}, closeness)->tokens;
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

std::string title_of_field(std::string_view path) {
  const auto* const main = std::ranges::find(main_limits, path, &MainLimit::path);
  return std::string(main == main_limits.end() ? path : main->title);
}

TenantLimits compute_tenant_limits(const policy::Policy& policy, const policy::Terms& terms,
                                   const ResolvedInstallation& one) {
  const policy::ChosenVersion chosen = setup_with_version(policy, terms, one).version.value();
  std::vector<tempo::Version> versions = chosen.other_versions;
  versions.push_back(chosen.version);
  UnknownLimits unknown(one.setup.gaps);
  tempo::ConfigSettings process{chosen.process()};
  // A tool's variable is read as one of Tempo's, so that the rest of the file still loads.
  process.expand_env =
      unknown.has_variables || policy::expands_env(policy, one.setup, terms).value_or(false);
  const PossibleConfigs configs(one, process, versions);
  unknown.are_all |= configs.has_several_overrides();

  TenantLimits table{one.installation, notes_on(chosen, configs, unknown)};
  for (const Gap& gap : one.setup.gaps) table.notes.insert(gap.reason);
  unknown.are_all |= !configs.does_tempo_run();
  add_shared_limits(configs, unknown, table);
  table.lacks_persistent_volume = configs.lacks_persistent_volume();
  table.has_overrides_api = configs.is_enabled("overrides.user_configurable_overrides.enabled");
  table.sends_retry_hints = configs.is_enabled("distributor.retry_after_on_resource_exhausted");
  for (const tempo::Tenant& block : configs.overrides().tenants)
    table.tenants[block.name] = limits_of_block(block, configs, unknown, table.omitted);
  for (const std::string& name : one.setup.replaced_names())
    if (name != "*") table.tenants.erase(name);
  for (const auto& [name, id] : one.setup.tenant_ids)
    table.tenants.try_emplace(id, table.tenants["*"]);
  return table;
}

std::vector<TenantLimits> tenant_limits(const policy::Policy& policy, const policy::Terms& terms,
                                        const ResolvedInstallations& all) {
  std::vector<TenantLimits> tenants;
  for (const ResolvedInstallation& one : all.tempos)
    tenants.push_back(compute_tenant_limits(policy, terms, one));
  for (const ResolvedInstallation& declaration : all.declarations) add_tokens(declaration, tenants);
  return tenants;
}

}  // namespace tempo_admission::check
