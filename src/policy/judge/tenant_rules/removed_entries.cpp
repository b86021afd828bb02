// A tenant whose entry is removed from the overrides file inherits the entry "*", or else the
// defaults of tempo.yaml. This file warns if those values break the policy's limits for the tenant.
#include "policy/judge/tenant_rules/removed_entries.hpp"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/files_of_write.hpp"
#include "policy/judge/files/readings.hpp"
#include "policy/judge/files/tempo_file.hpp"
#include "policy/judge/rules_for_both/config_beside.hpp"
#include "policy/model/text_rule.hpp"
#include "policy/tenants/comparison_cost.hpp"
#include "policy/tenants/field_limits.hpp"
#include "policy/tenants/tenant_changes.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/config_contents.hpp"
#include "tempo_admission/tempo/field.hpp"
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::policy {
namespace {

// Returns the tenants' defaults of tempo.yaml, wrapped as a tenant's entry. If the file omits a
// field that one of `limits` constrains, Tempo's built-in default is filled in.
tempo::Tenant defaults_as_entry(const ReadConfig& config, const std::vector<Limit>& limits) {
  constexpr std::string_view section = "overrides.defaults.";
  tempo::Tenant entry;
  // A parsed tempo.yaml reuses the type Tenant, as a plain list of paths and values.
  const auto& config_fields = config.as_tenant.fields;
  for (const tempo::Field& field : config_fields)
    if (field.path.starts_with(section))
      entry.fields.push_back({.path = field.path.substr(section.size()), .value = field.value});
  for (const Limit& limit : limits) {
    // Do not fill in a field that the policy forbids, because it would look as if the user had set
    // it.
    if (limit.forbidden) continue;
    // Do not fill in a cap of the metrics-generator, whose built-in 0 would look like an explicit
    // "unlimited". Such a cap needs no value while there are no processors.
    if (is_cap_of_generator(limit.path)) continue;
    if (entry.field(limit.path) != nullptr) continue;
    if (auto field =
            tempo::config_default(std::string(section) + limit.path, config.contents.version))
      entry.fields.push_back({.path = limit.path, .value = std::move(field->value)});
  }
  return entry;
}

// Holds the values that a tenant without an entry inherits, and a phrase that describes their
// source.
struct InheritedEntry {
  tempo::Tenant entry;
  const char* source;
  bool is_fetched = false;
};

// Returns the tempo.yaml of the fetched ConfigMap. Returns null if the file is unusable or belongs
// to another installation. Also returns null if its default burst is 0, because a tenant without an
// entry can then send nothing, and the other defaults do not matter.
const ReadConfig* find_tempo_yaml_in_neighbour(const ConfigMapUnderRule& config_map) {
  const TempoFile file = config_map.files.in_neighbour(TextFormat::config);
  if (!file.is_usable() || !config_map.files.is_same_installation(*file.config())) return nullptr;
  const auto burst =
      file.config()->effective().value("overrides.defaults.ingestion.burst_size_bytes");
  return burst.is_known() && burst.number == 0 ? nullptr : file.config();
}

// Returns the values that a removed tenant inherits: the new file's entry "*", or else the defaults
// of tempo.yaml. Returns nullopt if neither is available.
std::optional<InheritedEntry> find_inherited_entry(const ConfigMapUnderRule& config_map,
                                                   const FileDiff& diff,
                                                   const std::vector<Limit>& limits) {
  for (const auto& [before, after] : diff.pairs)
    if (after != nullptr && after->name == "*")
      return InheritedEntry{.entry = *after, .source = "the entry \"*\""};
  const ReadConfig* config = config_beside(config_map);
  const bool is_fetched = config == nullptr;
  if (is_fetched) config = find_tempo_yaml_in_neighbour(config_map);
  if (config == nullptr) return std::nullopt;
  return InheritedEntry{.entry = defaults_as_entry(*config, limits),
                        .source = "the defaults of tempo.yaml",
                        .is_fetched = is_fetched};
}

// Drops the constraints on which fields an entry sets, because the tenant no longer has an entry.
std::vector<Limit> keep_only_limits_on_values(std::vector<Limit> limits) {
  // Drop `required` from a limit for all tenants, where it means "every entry must set this field".
  // Keep it for listed tenants, where it means "these tenants need this setting", even without an
  // entry.
  for (Limit& limit : limits) {
    const bool is_for_all_tenants = limit.tenants.empty();
    if (is_for_all_tenants) limit.required = false;
  }
  std::erase_if(limits, [](const Limit& limit) {
    const bool lists_fields_that_entry_may_set = !limit.allowed_fields.empty();
    return !demands_something(limit) || lists_fields_that_entry_may_set;
  });
  return limits;
}

bool is_removed_tenant(const TenantPair& pair) {
  return pair.after == nullptr && pair.before->name != "*";
}

// Rewords a violation of a limit, so that the message gives the removal as its cause.
void reword_violation_as_caused_by_removal(Diagnostic& violation, const std::string& tenant,
                                           const char* source) {
  violation.message = "without its entry, tenant " + in_quotes(tenant) + " would get " + source +
                      ", in which " + violation.message;
  violation.hint = "keep the entry, unless the tenant sends no more spans";
  violation.position = Position();
  violation.tenant_name = tenant;
  violation.names_tenant = true;
}

// The fixed costs that a removed tenant and a warning are charged to the CPU budget, which keeps a
// huge file from stalling the webhook. They come from the measurements in comparison_cost.hpp.
constexpr std::uint64_t base_steps_per_removal = steps_of(for_tenant);
constexpr std::uint64_t steps_per_removal_warning = steps_of(for_finding);

// Checks the values that each removed tenant inherits against the policy's limits that have this
// mode. The check stops when the budget runs out.
void check_removed_tenants_against_limits(Mode mode, ConfigMapUnderRule& config_map,
                                          const FileDiff& diff, Effort& budget) {
  const std::vector<Limit> limits = keep_only_limits_on_values(config_map.tenant_limits_in(mode));
  if (limits.empty()) return;
  auto inherited = find_inherited_entry(config_map, diff, limits);
  if (!inherited) return;
  // All removed tenants inherit the same values, so one entry is reused with the name of each
  // tenant in turn.
  tempo::Tenant& shared_entry = inherited->entry;
  const auto steps_per_removal =
      base_steps_per_removal + steps_for_limits(limits, /*tenants=*/{&shared_entry, 1});
  const auto charge = [&](std::uint64_t steps) { return budget.spend(steps, /*doing=*/comparing); };
  // Adds one warning, and returns whether the check may continue.
  const LimitReport warn = [&](Diagnostic violation) {
    if (inherited->is_fetched) {
      if (!is_one_of(violation.code,
                     {code::tenants_above_maximum.code, code::tenants_unlimited.code}))
        return charge(steps_per_removal_warning);
      violation.message = violation.path.substr(shared_entry.name.size() + 1) + " is above its cap";
    }
    reword_violation_as_caused_by_removal(violation, shared_entry.name, inherited->source);
    config_map.findings.note_in_mode(mode, diff.key, std::move(violation), {Evidence::advice});
    return charge(steps_per_removal_warning);
  };
  for (const TenantPair& pair : diff.pairs) {
    if (!is_removed_tenant(pair)) continue;
    shared_entry.name = pair.before->name;
    const bool can_continue =
        charge(steps_per_removal) && check_limits(limits, shared_entry, budget, warn);
    if (!can_continue) return config_map.findings.leave_rest(mode);
  }
}

}  // namespace

void warn_of_removed_entries(ConfigMapUnderRule& config_map, const FileDiff& diff) {
  // Only a rule that applies limits to the new file has anything to warn of.
  if (!config_map.is_selected || config_map.checks_only_changes() || config_map.rule.limits.empty())
    return;
  // If the file hides tenants behind a ${VARIABLE}, an entry that seems removed may still be there.
  if (diff.hides_tenants || std::ranges::none_of(diff.pairs, is_removed_tenant)) return;
  // Warnings get a separate budget, so that they cannot starve the checks that may refuse a write.
  Effort budget = config_map.spare_effort();
  for (const Mode mode : {Mode::enforce, Mode::warn, Mode::audit})
    check_removed_tenants_against_limits(mode, config_map, diff, budget);
}

}  // namespace tempo_admission::policy
