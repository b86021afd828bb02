// A tenant whose entry is removed from the overrides file inherits the entry "*", or else the
// defaults of tempo.yaml. This file warns if those values break the policy's limits for the tenant.
#include "policy/judge/tenant_rules/removed_entries.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/readings.hpp"
#include "policy/judge/rules_for_both/config_beside.hpp"
#include "policy/model/text_rule.hpp"
#include "policy/tenants/comparison_cost.hpp"
#include "policy/tenants/field_limits.hpp"
#include "policy/tenants/tenant_changes.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/tempo/config_contents.hpp"
#include "tempo_admission/tempo/field.hpp"
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::policy {
namespace {

// Returns the defaults of tempo.yaml as an entry. Tempo's built-in defaults fill in the limited
// fields that the file does not set.
tempo::Tenant defaults_as_entry(const ReadConfig& config, const std::vector<Limit>& limits) {
  constexpr std::string_view section = "overrides.defaults.";
  tempo::Tenant entry;
  for (const tempo::Field& field : config.as_tenant.fields)
    if (field.path.starts_with(section))
      entry.fields.push_back({.path = field.path.substr(section.size()), .value = field.value});
  for (const Limit& limit : limits) {
    if (limit.forbidden || entry.field(limit.path) != nullptr) continue;
    if (auto field =
            tempo::config_default(std::string(section) + limit.path, config.contents.version))
      entry.fields.push_back({.path = limit.path, .value = std::move(field->value)});
  }
  return entry;
}

// Holds the values that a tenant without an entry gets, and the words for where they come from.
struct Inheritance {
  tempo::Tenant entry;
  const char* source;
};

std::optional<Inheritance> inheritance_in(const ConfigMapUnderRule& config_map,
                                          const FileDiff& diff, const std::vector<Limit>& limits) {
  for (const auto& [before, after] : diff.pairs)
    if (after != nullptr && after->name == "*")
      return Inheritance{.entry = *after, .source = "the entry \"*\""};
  const ReadConfig* config = config_beside(config_map);
  if (config == nullptr) return std::nullopt;
  return Inheritance{.entry = defaults_as_entry(*config, limits),
                     .source = "the defaults of tempo.yaml"};
}

// Drops the demands on how an entry is written, because the tenant no longer has one. These are
// `allowedFields`, and `required` in a limit for all tenants.
std::vector<Limit> limits_on_values(std::vector<Limit> limits) {
  for (Limit& limit : limits) limit.required = limit.required && !limit.tenants.empty();
  std::erase_if(limits, [](const Limit& limit) {
    return !demands_something(limit) || !limit.allowed_fields.empty();
  });
  return limits;
}

bool is_removed_tenant(const TenantPair& pair) {
  return pair.after == nullptr && pair.before->name != "*";
}

void warn_in_mode(Mode mode, ConfigMapUnderRule& config_map, const FileDiff& diff, Effort& effort) {
  const std::vector<Limit> limits = limits_on_values(config_map.tenant_limits_in(mode));
  auto inherited = limits.empty() ? std::nullopt : inheritance_in(config_map, diff, limits);
  if (!inherited) return;
  tempo::Tenant& entry = inherited->entry;
  const auto steps = steps_for_limits(limits, {&entry, 1}) + steps_of(for_tenant);
  const LimitReport warn = [&](Diagnostic breach) {
    breach.message = "without its entry, tenant " + in_quotes(entry.name) + " gets " +
                     inherited->source + ", in which " + breach.message;
    breach.hint = "keep the entry, unless the tenant sends no more spans";
    breach.position = Position();
    breach.tenant_name = entry.name;
    return config_map.findings.note_in_mode(mode, diff.key, std::move(breach),
                                            {Evidence::advice}) &&
           effort.spend(steps_of(for_finding), comparing);
  };
  for (const TenantPair& pair : diff.pairs) {
    if (!is_removed_tenant(pair)) continue;
    entry.name = pair.before->name;
    if (!effort.spend(steps, comparing) || !check_limits(limits, entry, effort, warn)) return;
  }
}

}  // namespace

// The warnings get a separate budget of work, so that they cannot use up that of the verdict.
void warn_of_removed_entries(ConfigMapUnderRule& config_map, const FileDiff& diff) {
  // Only a rule that applies limits to the new file has anything to warn of.
  if (!config_map.is_selected || config_map.checks_only_changes() || config_map.rule.limits.empty())
    return;
  // If the file hides tenants behind a ${VARIABLE}, an entry that seems removed may still be there.
  if (diff.hides_tenants || std::ranges::none_of(diff.pairs, is_removed_tenant)) return;
  Effort effort = config_map.spare_effort();
  for (const Mode mode : {Mode::enforce, Mode::warn, Mode::audit})
    warn_in_mode(mode, config_map, diff, effort);
}

}  // namespace tempo_admission::policy
