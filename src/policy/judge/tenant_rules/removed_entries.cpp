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
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/tempo/config_contents.hpp"
#include "tempo_admission/tempo/field.hpp"
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::policy {
namespace {

// The defaults of tempo.yaml as an entry, with Tempo's own for the fields that the limits ask for.
tempo::Tenant defaults_as_entry(const ReadConfig& config, const std::vector<Limit>& limits) {
  constexpr std::string_view section = "overrides.defaults.";
  tempo::Tenant entry;
  for (const tempo::Field& field : config.as_tenant.fields)
    if (field.path.starts_with(section))
      entry.fields.push_back({field.path.substr(section.size()), field.value});
  for (const Limit& limit : limits) {
    if (limit.forbidden || entry.field(limit.path) != nullptr) continue;
    if (auto field =
            tempo::config_default(std::string(section) + limit.path, config.contents.version))
      entry.fields.push_back({limit.path, std::move(field->value)});
  }
  return entry;
}

struct Inheritance {
  tempo::Tenant entry;
  const char* source;
};

std::optional<Inheritance> inheritance_in(const ConfigMapUnderRule& config_map,
                                          const FileDiff& diff, const std::vector<Limit>& limits) {
  for (const auto& [before, after] : diff.pairs)
    if (after != nullptr && after->name == "*") return Inheritance{*after, "the entry \"*\""};
  const ReadConfig* config = config_beside(config_map);
  if (config == nullptr) return std::nullopt;
  return Inheritance{defaults_as_entry(*config, limits), "the defaults of tempo.yaml"};
}

// `allowedFields`, and a limit for all tenants that demands a field, say how to write an entry, and
// this tenant has none.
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
  const LimitReport warn = [&](Diagnostic what) {
    what.message = "without its entry, tenant " + in_quotes(entry.name) + " gets " +
                   inherited->source + ", in which " + what.message;
    what.hint = "keep the entry, unless the tenant sends no more spans";
    what.position = {};
    what.tenant_name = entry.name;
    return config_map.findings.note_in_mode(mode, diff.key, std::move(what), {Evidence::advice}) &&
           effort.spend(steps_of(for_finding), comparing);
  };
  for (const TenantPair& pair : diff.pairs) {
    if (!is_removed_tenant(pair)) continue;
    entry.name = pair.before->name;
    if (!effort.spend(steps, comparing) || !check_limits(limits, entry, effort, warn)) return;
  }
}

}  // namespace

// Warnings must not use up the effort that the verdict needs.
void warn_of_removed_entries(ConfigMapUnderRule& config_map, const FileDiff& diff) {
  if (!config_map.is_selected || config_map.checks_only_changes() ||
      config_map.rule.limits.empty() || diff.hides_tenants ||
      std::ranges::none_of(diff.pairs, is_removed_tenant))
    return;
  Effort effort = config_map.spare_effort();
  for (const Mode mode : {Mode::enforce, Mode::warn, Mode::audit})
    warn_in_mode(mode, config_map, diff, effort);
}

}  // namespace tempo_admission::policy
