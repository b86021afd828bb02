// Checks the tenants' defaults against the policy's limits. A default comes from a flag, else from
// overrides.defaults of tempo.yaml, else it is built into Tempo. A tenant without an entry in the
// overrides file gets all defaults, and a tenant with an entry inherits only a few.
//
// check_limits() takes a tenant's entry (tempo::Tenant), so each default is wrapped as one. The
// checks stop once `effort`, the request's CPU budget, is spent.
#include "policy/judge/config_rules/effective_limits.hpp"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "policy/judge/config_rules/limited_fields.hpp"
#include "policy/judge/files/readings.hpp"
#include "policy/model/text_rule.hpp"
#include "policy/tenants/bound_words.hpp"
#include "policy/tenants/field_limits.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/tempo/config_contents.hpp"
#include "tempo_admission/tempo/effective_config.hpp"
#include "tempo_admission/tempo/field.hpp"
#include "tempo_admission/tempo/setting.hpp"
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::policy {
namespace {

constexpr std::string_view defaults_section = "overrides.defaults.";

std::string path_in_defaults_section(std::string_view field) {
  return std::string(defaults_section).append(field);
}

// Turns a limit on tenants' entries into a limit on the same field of overrides.defaults.
Limit retarget_limit_to_defaults_section(Limit limit) {
  // Only `max` and lists of values apply to defaults. The other constraints are meant only for
  // entries. For example, `forbidden: true` often means "leave this field to the defaults".
  for (const Demand& demand : limit_demands)
    if (!is_one_of(demand.key, {"max", "allowed"})) demand.remove_from(limit);
  limit.path = path_in_defaults_section(limit.path);
  limit.except.clear();  // `except` lists exempt tenants, but any tenant may use the defaults.
  return limit;
}

// Wraps the setting as a tenant's entry with just one field, `limit.path`, so that check_limits()
// can check it. An unknown value is stored like a ${VARIABLE}, in the entry's `placeholders`.
tempo::Tenant wrap_setting_as_tenant_entry(const tempo::Setting& setting, const Limit& limit) {
  tempo::FieldValue value{
      .value = setting.value.value_or(setting.text),
      .has_placeholder = !setting.is_known(),
      .text = setting.text.empty() ? std::to_string(setting.number) : setting.text,
      .position = setting.position};
  tempo::Tenant entry;
  (setting.is_known() ? entry.fields : entry.placeholders)
      .push_back({.path = limit.path, .value = std::move(value)});
  return entry;
}

// Returns a string that changes whenever the setting's value does. The string is never shown.
std::string fingerprint_of_value(const tempo::Setting& setting) {
  return setting.text + ' ' + std::to_string(setting.number);
}

// Returns the entry's first violation of the limit, or nullopt. `setting` is the value that the
// entry holds. The violation gets a fingerprint of that value, so that callers can tell whether the
// stored file had the same violation.
std::optional<Diagnostic> find_first_violation(const Limit& limit, const tempo::Tenant& entry,
                                               const tempo::Setting& setting, Effort& effort) {
  std::optional<Diagnostic> violation;
  if (!effort.spend(steps_for_config_limit(limit, entry), "checking the limits")) return violation;
  check_limits({limit}, entry, effort, [&](Diagnostic problem) {
    violation = diagnostic(code::configmap_defaults_above_limit, problem.position,
                           std::move(problem.message), "", limit.path);
    violation->quoted_values = std::move(problem.quoted_values);
    violation->from_policy = true;
    violation->offending_value = fingerprint_of_value(setting);
    return false;  // This stops the search.
  });
  return violation;
}

// Describes what the limit requires. The prefix "overrides.defaults." is dropped from the
// description, to leave space for the hint in a warning.
BrokenLimit describe_limit_briefly(const Limit& limit) {
  std::string_view subject = limit.path;
  if (subject.starts_with(defaults_section)) subject.remove_prefix(defaults_section.size());
  return broken_limit(limit, subject, limit.path);
}

bool is_zero_or_empty(const tempo::Setting& setting) {
  return setting.is_known() && setting.number == 0 && is_one_of(setting.text, {"", "0"});
}

}  // namespace

EffectiveLimits::EffectiveLimits(const ReadConfig& config, Variables variables, const Setup& setup)
    : config_(config), variables_(variables), settings_(config.effective(setup.containers)) {}

// Returns whether the default of this field needs no check.
bool EffectiveLimits::can_skip_check_of_default(std::string_view field) const {
  const auto defaults_to_zero_or_empty = [&](std::string_view path) {
    return is_zero_or_empty(settings_.value(path_in_defaults_section(path)));
  };
  // A default burst of 0 blocks all tenants without an entry in the overrides file. A default then
  // matters only if tenants with an entry inherit it. A default rate of 0 does not block them,
  // because each new tenant starts with a full burst.
  const bool refuses_all_spans = defaults_to_zero_or_empty("ingestion.burst_size_bytes");
  if (refuses_all_spans && !settings_.inherits_default(field)) return true;
  // A value that the user has set is checked. The remaining cases are Tempo's built-in values.
  if (settings_.value(path_in_defaults_section(field)).origin != tempo::Setting::Origin::builtin)
    return false;
  // The metrics generator does nothing without processors.
  if (field.starts_with("metrics_generator.") &&
      defaults_to_zero_or_empty("metrics_generator.processors"))
    return true;
  // A built-in zero is checked only where it means "unlimited".
  return defaults_to_zero_or_empty(field) && zero_means(field) != ZeroMeans::unlimited;
}

// Checks the value that a tenant without an entry gets. A flag wins over tempo.yaml.
std::optional<LimitViolation> EffectiveLimits::check_tenant_default(const Limit& limit,
                                                                    Effort& effort) const {
  if (!limit.versions.contains(settings_.version())) return std::nullopt;
  // The budget is charged in advance with the estimated CPU cost of looking up the settings.
  constexpr std::uint64_t lookup_instructions = 400'000;
  if (!effort.spend(steps_of(lookup_instructions), "checking the limits")) return std::nullopt;
  if (can_skip_check_of_default(limit.path)) return std::nullopt;
  const Limit defaults_limit = retarget_limit_to_defaults_section(limit);
  const bool is_set_by_flag = !settings_.flag_settings_for(defaults_limit.path).empty();
  return is_set_by_flag ? check_flags(defaults_limit, effort)
                        : check_tenant_default_in_tempo_yaml(defaults_limit, limit.path, effort);
}

// Checks a default that no flag sets. `field` is its path in an entry, and `limit.path` is the same
// path below overrides.defaults.
std::optional<LimitViolation> EffectiveLimits::check_tenant_default_in_tempo_yaml(
    const Limit& limit, std::string_view field, Effort& effort) const {
  const tempo::Setting setting = settings_.value(limit.path);
  // Wrap the value as a tenant's entry. part_under() takes it from tempo.yaml, or else from Tempo's
  // built-in default. But only `setting` has the value of a ${VARIABLE} that was resolved from the
  // pod's `env`.
  tempo::Tenant entry = setting.is_from_literal ? wrap_setting_as_tenant_entry(setting, limit)
                                                : part_under(limit, config_, variables_);
  // Allow messages to show list values. The parser marks all lists in tempo.yaml as secret, because
  // some hold credentials, but the lists among the tenants' defaults do not.
  for (tempo::Field& entry_field : entry.fields)
    if (std::holds_alternative<std::vector<std::string>>(entry_field.value.value))
      entry_field.value.secret = false;
  auto violation = find_first_violation(limit, entry, setting, effort);
  if (!violation) return std::nullopt;
  const std::string path = tempo::path_of_default(field, config_.contents);
  const std::string value =
      limit.listed_values() == 0 ? format_for_overrides_file(limit.max.value()) : "what is allowed";
  violation->hint = "set " + in_quotes(path) + " to " + value;
  add_reason(*violation, limit.reason);
  violation->hint_paths = {path};
  if (setting.origin == tempo::Setting::Origin::builtin) violation->cause = Cause::missing;
  return LimitViolation{.diagnostic = *std::move(violation),
                        .limit = describe_limit_briefly(limit)};
}

// Checks the flags that set the limited field. The message leaves out the flag's value, because
// that may be a misplaced credential.
std::optional<LimitViolation> EffectiveLimits::check_flags(const Limit& limit,
                                                           Effort& effort) const {
  for (const tempo::Setting& flag : settings_.flag_settings_for(limit.path)) {
    auto violation =
        find_first_violation(limit, wrap_setting_as_tenant_entry(flag, limit), flag, effort);
    if (!violation) continue;
    const BrokenLimit broken = describe_limit_briefly(limit);
    violation->path = '-' + std::string(flag.flag);
    violation->message = "the flag " + violation->path +
                         (flag.is_known() ? " breaks" : " may break") +
                         " a limit of the policy: " + broken.demand;
    violation->hint = "change the flag";
    add_reason(*violation, limit.reason);
    return LimitViolation{.diagnostic = *std::move(violation), .limit = broken};
  }
  return std::nullopt;
}

// Returns whether the entries of the overrides file replace the default of this field for every
// tenant.
bool EffectiveLimits::is_default_replaced_by_entries(const std::vector<tempo::Tenant>& entries,
                                                     std::string_view field) const {
  const auto has_entry = [&](std::string_view name) {
    return std::ranges::count(entries, name, &tempo::Tenant::name) > 0;
  };
  const bool reads_entries = !settings_.value(tempo::overrides_path_field).text.empty();
  // The entry "*" covers every tenant. Without multitenancy, "single-tenant" is the only tenant.
  return reads_entries && !settings_.inherits_default(field) &&
         (has_entry("*") || (!settings_.multitenancy().may_be_on() && has_entry("single-tenant")));
}

}  // namespace tempo_admission::policy
