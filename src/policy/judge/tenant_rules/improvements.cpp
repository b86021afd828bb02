#include "policy/judge/tenant_rules/improvements.hpp"

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "policy/change/retention_and_storage.hpp"
#include "policy/judge/files/files_of_write.hpp"
#include "policy/judge/files/readings.hpp"
#include "policy/judge/tenant_rules/binding_limits.hpp"
#include "policy/model/limit_value.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/text_rule.hpp"
#include "policy/tenants/comparison_cost.hpp"
#include "policy/tenants/field_limits.hpp"
#include "policy/tenants/quotas.hpp"
#include "policy/tenants/tenant_changes.hpp"
#include "policy/tenants/tenant_fields.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/tempo/effective_config.hpp"
#include "tempo_admission/tempo/field.hpp"
#include "tempo_admission/tempo/setting.hpp"
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::policy {
namespace {

// Holds one field before and after an edit, with null where the entry lacks it.
struct EditedField {
  std::string_view path;
  const tempo::Field* before;
  const tempo::Field* after;
};

// Returns the fields that the edit adds, changes or removes. A map is left out, because each of its
// entries is a separate field.
std::vector<EditedField> edited_fields(const TenantPair& entries) {
  const TenantFields before(*entries.before);
  const TenantFields after(*entries.after);
  std::vector<EditedField> edited;
  for (const tempo::Field& field : entries.after->fields) {
    const tempo::Field* old_field = before.find(field.path);
    if (!field.value.is_map && (old_field == nullptr || !is_same_value(*old_field, field)))
      edited.push_back({.path = field.path, .before = old_field, .after = &field});
  }
  for (const tempo::Field& field : entries.before->fields)
    if (!field.value.is_map && after.find(field.path) == nullptr)
      edited.push_back({.path = field.path, .before = &field, .after = nullptr});
  return edited;
}

long double number_or_zero(const tempo::Field* field) {
  return field == nullptr ? 0 : number_in(field->value).value_or(0);
}

std::set<std::string> collect_violation_codes(const Limit& limit, const tempo::Tenant& entry,
                                              Effort& budget) {
  std::set<std::string> codes;
  check_limits({limit}, entry, budget, [&](Diagnostic violation) {
    codes.insert(std::move(violation.code));
    return budget.spend(steps_of(for_finding), comparing);
  });
  return codes;
}

// Returns whether the value still breaks a min or max, but has moved toward it. Any other
// constraint is either met or not, and cannot be approached.
bool moves_toward_violated_bound(const EditedField& field, const std::string& violation_code,
                                 const std::set<std::string>& old_codes) {
  const long double delta = number_or_zero(field.after) - number_or_zero(field.before);
  if (violation_code == code::tenants_below_minimum.code)
    return old_codes.contains(violation_code) && delta > 0;
  if (violation_code != code::tenants_above_maximum.code) return false;
  return is_one_of(code::tenants_unlimited.code, old_codes) ||
         (old_codes.contains(violation_code) && delta < 0);
}

bool is_unlimited_after_edit(const EditedField& field) {
  const ZeroMeans zero = zero_means(field.path);
  return (zero == ZeroMeans::unlimited || zero == ZeroMeans::unlimited_if_written) &&
         number_or_zero(field.after) <= 0;
}

// Returns whether the change lowers a quota or blocks the tenant. With `may_raise_rate_or_burst`,
// raising the rate or burst counts too. The caller has checked that the new value meets the
// policy's limits.
bool is_quota_cut_or_allowed_rate_change(const EditedField& field, bool may_raise_rate_or_burst) {
  if (field.after == nullptr) return false;
  const long double new_number = number_or_zero(field.after);
  if (lowers_quota(field.path, number_or_zero(field.before), new_number)) return true;
  return is_one_of(field.path, {rate_path, burst_path}) &&
         (new_number == 0 || (new_number > 0 && may_raise_rate_or_burst));
}

bool is_improved_field(const EditedField& field, const TenantPair& entries,
                       const std::vector<const Limit*>& limits, bool may_raise_rate_or_burst,
                       Effort& budget) {
  if (std::ranges::any_of(limits, [&](const Limit* limit) { return forbids(*limit, field.path); }))
    return field.after == nullptr;
  if (is_unlimited_after_edit(field)) return false;
  bool broke_a_limit = false;
  for (const Limit* limit : limits) {
    const auto old_codes = collect_violation_codes(*limit, *entries.before, budget);
    broke_a_limit |= !old_codes.empty();
    for (const std::string& violation_code :
         collect_violation_codes(*limit, *entries.after, budget))
      if (!moves_toward_violated_bound(field, violation_code, old_codes)) return false;
  }
  return broke_a_limit || is_quota_cut_or_allowed_rate_change(field, may_raise_rate_or_burst);
}

// Returns the key by which old and new violations are matched. "Unlimited" and "above the maximum"
// share a key, so that a change from unlimited to a too high number is not a new violation.
std::pair<std::string, std::string> path_and_code_of(const Diagnostic& violation) {
  const bool is_unlimited = violation.code == code::tenants_unlimited.code;
  return {violation.path,
          is_unlimited ? std::string(code::tenants_above_maximum.code) : violation.code};
}

std::optional<long double> literal_number_at(const tempo::Tenant& entry, std::string_view path) {
  const tempo::Field* field = entry.field(path);
  return field == nullptr || field->value.has_placeholder ? std::nullopt : number_in(field->value);
}

bool lowers_rate_or_blocks_tenant(const tempo::Tenant& entry,
                                  const tempo::Setting& inherited_rate) {
  const auto new_rate = literal_number_at(entry, rate_path);
  if (new_rate == 0 || literal_number_at(entry, burst_path) == 0) return true;
  return new_rate && inherited_rate.is_known() &&
         lowers_quota(rate_path, static_cast<long double>(inherited_rate.number), *new_rate);
}

bool keeps_inherited_retention(const tempo::Tenant& entry,
                               const tempo::Setting& inherited_retention) {
  return inherited_retention.is_known() && literal_number_at(entry, retention_field) ==
                                               static_cast<long double>(inherited_retention.number);
}

}  // namespace

// Returns whether the tenant's rate or burst may be raised. It may not if the rate is above a
// maximum, or if the policy denies or reserves the tenant's name.
bool Improvements::may_raise_rate_or_burst(const tempo::Tenant& entry, BindingLimits& limits) {
  const auto is_refused_as = [&](const FindingInfo& info) {
    return config_map_.findings.collector().is_error_for(info, entry.name);
  };
  const TenantNameRules& names = config_map_.rule.names;
  if (matches_any(names.deny, entry.name) && is_refused_as(code::tenants_name_denied)) return false;
  if (is_one_of(entry.name, names.reserved) && is_refused_as(code::tenants_name_reserved))
    return false;
  return std::ranges::none_of(limits.of(entry, rate_path).refusing, [&](const Limit* limit) {
    return is_one_of(code::tenants_above_maximum.code,
                     collect_violation_codes(*limit, entry, budget_));
  });
}

Improvements::Edit Improvements::compare_entries(const TenantPair& entries, Mode mode) {
  if (!limits_.contains(mode))
    limits_.emplace(mode, LimitsInMode{.binding_limits = BindingLimits(config_map_, mode, budget_),
                                       .rule_limits = config_map_.tenant_limits_in(mode)});
  LimitsInMode& limits = limits_.at(mode);
  const auto field_count = entries.before->fields.size() + entries.after->fields.size();
  Edit edit;
  if (!budget_.spend(steps_of(for_tenant + (field_count * for_field)) +
                         steps_for_limits(limits.rule_limits, {entries.before, 1}),
                     comparing))
    return edit;
  check_limits(limits.rule_limits, *entries.before, budget_, [&](const Diagnostic& old_violation) {
    edit.old_violations.emplace(path_and_code_of(old_violation), old_violation.offending_value);
    return budget_.spend(steps_of(for_finding), comparing);
  });
  const bool may_lift = may_raise_rate_or_burst(*entries.after, limits.binding_limits);
  const auto is_improved = [&](const EditedField& field) {
    const auto refusing = limits.binding_limits.of(*entries.after, field.path).refusing;
    return is_improved_field(field, entries, refusing, may_lift, budget_) && !budget_.is_spent();
  };
  edit.only_improves = has_same_unknowns(*entries.before, *entries.after) &&
                       std::ranges::all_of(edited_fields(entries), is_improved);
  return edit;
}

TenantPair Improvements::find_old_and_new_entry(std::string_view tenant, Mode mode) {
  const bool is_comparable =
      &before_ != &after_ && before_.is_complete && config_map_.keeps_version();
  if (!is_comparable || !config_map_.has_ratchet_in(mode) ||
      config_map_.review.terms.edits_every_tenant || budget_.is_spent())
    return {};
  if (!entries_) entries_.emplace(by_name(before_.tenants), by_name(after_.tenants));
  const auto before = entries_->first.find(tenant);
  const auto after = entries_->second.find(tenant);
  return {.before = before == entries_->first.end() ? nullptr : before->second,
          .after = after == entries_->second.end() ? nullptr : after->second};
}

const Improvements::Edit* Improvements::compare_tenant_entries_cached(std::string_view tenant,
                                                                      Mode mode) {
  const TenantPair entries = find_old_and_new_entry(tenant, mode);
  if (entries.before == nullptr || entries.after == nullptr) return nullptr;
  const auto [edit, is_new] = edits_.try_emplace({entries.after->name, mode});
  if (is_new) edit->second = compare_entries(entries, mode);
  return &edit->second;
}

Improvements::InheritedSettings Improvements::read_inherited_settings() const {
  tempo::ConfigSources sources{.version = config_map_.stored_version.version,
                               .overrides = &before_};
  if (const ReadConfig* config = config_map_.files.config_for_tenants(config_map_, Side::stored))
    sources.layers = {config->layer()};
  const tempo::EffectiveConfig stored =
      effective_config(std::move(sources), config_map_.review.setup);
  const auto wildcard = std::ranges::find(before_.tenants, "*", &tempo::Tenant::name);
  return {.rate = stored.limit(wildcard == before_.tenants.end() ? nullptr : &*wildcard, rate_path),
          .retention = stored.retentions().retention_of("*")};
}

const tempo::Tenant* Improvements::find_new_entry_that_lowers_rate(std::string_view tenant,
                                                                   Mode mode) {
  const TenantPair entries = find_old_and_new_entry(tenant, mode);
  if (entries.before != nullptr || entries.after == nullptr || entries.after->name_has_placeholder)
    return nullptr;
  if (!inherited_) {
    const auto cost = estimate_retention_cpu_cost(&before_, config_map_.review.setup);
    if (!budget_.spend(steps_of(cost), comparing)) return nullptr;
    inherited_ = read_inherited_settings();
  }
  return lowers_rate_or_blocks_tenant(*entries.after, inherited_->rate) ? entries.after : nullptr;
}

bool Improvements::is_tenant_throttled_by_new_entry(std::string_view tenant, Mode mode) {
  if (tenant == "*") return false;
  const tempo::Tenant* entry = find_new_entry_that_lowers_rate(tenant, mode);
  return entry != nullptr && inherited_ && keeps_inherited_retention(*entry, inherited_->retention);
}

void Improvements::advise_on_wildcard_throttle(Diagnostic& violation, Mode mode) {
  if (violation.tenant_name == "*" && violation.code == code::tenants_above_maximum.code &&
      find_new_entry_that_lowers_rate("*", mode) != nullptr)
    start_hint_with(violation,
                    "to throttle all tenants without an entry, lower the default rate in "
                    "tempo.yaml instead of adding this entry");
}

bool Improvements::only_improves(std::string_view tenant, Mode mode) {
  const Edit* edit = compare_tenant_entries_cached(tenant, mode);
  return edit != nullptr && edit->only_improves;
}

EvidenceSet Improvements::evidence_for(const Diagnostic& violation, Mode mode) {
  const bool keeps_too_long =
      violation.code == code::tenants_above_maximum.code &&
      violation.path == violation.tenant_name + '.' + std::string(retention_field);
  if (keeps_too_long && is_tenant_throttled_by_new_entry(violation.tenant_name, mode))
    return {Evidence::improved};
  const Edit* edit = compare_tenant_entries_cached(violation.tenant_name, mode);
  if (edit == nullptr) return {};
  const bool is_about_name = violation.path == violation.tenant_name;
  const auto old_violation = edit->old_violations.find(path_and_code_of(violation));
  if (!is_about_name && old_violation == edit->old_violations.end()) return {};
  if (edit->only_improves) return {Evidence::improved};
  return evidence_if(is_about_name || old_violation->second == violation.offending_value,
                     Evidence::kept_by_edit);
}

}  // namespace tempo_admission::policy
