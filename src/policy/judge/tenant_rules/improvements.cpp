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

// A map is left out, because its entries are fields of their own.
std::vector<EditedField> edited_fields(const TenantPair& entries) {
  const TenantFields before(*entries.before);
  const TenantFields after(*entries.after);
  std::vector<EditedField> edited;
  for (const tempo::Field& field : entries.after->fields) {
    const tempo::Field* old = before.find(field.path);
    if (!field.value.is_map && (old == nullptr || !is_same_value(*old, field)))
      edited.push_back({.path = field.path, .before = old, .after = &field});
  }
  for (const tempo::Field& field : entries.before->fields)
    if (!field.value.is_map && after.find(field.path) == nullptr)
      edited.push_back({.path = field.path, .before = &field, .after = nullptr});
  return edited;
}

long double number_or_zero(const tempo::Field* field) {
  return field == nullptr ? 0 : number_in(field->value).value_or(0);
}

std::set<std::string> codes_of_breaches(const Limit& limit, const tempo::Tenant& entry,
                                        Effort& budget) {
  std::set<std::string> codes;
  check_limits({limit}, entry, budget, [&](Diagnostic breach) {
    codes.insert(std::move(breach.code));
    return budget.spend(steps_of(for_finding), comparing);
  });
  return codes;
}

// Only a bound can be approached. Any other demand is either met or not.
bool approaches_bound(const EditedField& field, const std::string& breach,
                      const std::set<std::string>& old_breaches) {
  const long double step = number_or_zero(field.after) - number_or_zero(field.before);
  if (breach == code::tenants_below_minimum.code) return old_breaches.contains(breach) && step > 0;
  if (breach != code::tenants_above_maximum.code) return false;
  return is_one_of(code::tenants_unlimited.code, old_breaches) ||
         (old_breaches.contains(breach) && step < 0);
}

bool ends_unlimited(const EditedField& field) {
  const ZeroMeans zero = zero_means(field.path);
  return (zero == ZeroMeans::unlimited || zero == ZeroMeans::unlimited_if_written) &&
         number_or_zero(field.after) <= 0;
}

// For a field that ends within its limits.
bool is_harmless_step(const EditedField& field, bool may_lift_throttle) {
  if (field.after == nullptr) return false;
  const long double written = number_or_zero(field.after);
  if (lowers_quota(field.path, number_or_zero(field.before), written)) return true;
  return is_one_of(field.path, {rate_path, burst_path}) &&
         (written == 0 || (written > 0 && may_lift_throttle));
}

bool is_improved_field(const EditedField& field, const TenantPair& entries,
                       const std::vector<const Limit*>& limits, bool may_lift_throttle,
                       Effort& budget) {
  if (std::ranges::any_of(limits, [&](const Limit* limit) { return forbids(*limit, field.path); }))
    return field.after == nullptr;
  if (ends_unlimited(field)) return false;
  bool broke_a_limit = false;
  for (const Limit* limit : limits) {
    const auto old_breaches = codes_of_breaches(*limit, *entries.before, budget);
    broke_a_limit |= !old_breaches.empty();
    for (const std::string& breach : codes_of_breaches(*limit, *entries.after, budget))
      if (!approaches_bound(field, breach, old_breaches)) return false;
  }
  return broke_a_limit || is_harmless_step(field, may_lift_throttle);
}

// A value that goes from unlimited to a number above the maximum keeps its violation.
std::pair<std::string, std::string> path_and_code_of(const Diagnostic& violation) {
  const bool is_unlimited = violation.code == code::tenants_unlimited.code;
  return {violation.path,
          is_unlimited ? std::string(code::tenants_above_maximum.code) : violation.code};
}

std::optional<long double> written_number(const tempo::Tenant& entry, std::string_view path) {
  const tempo::Field* field = entry.field(path);
  return field == nullptr || field->value.has_placeholder ? std::nullopt : number_in(field->value);
}

bool lowers_rate_or_stops(const tempo::Tenant& entry, const tempo::Setting& inherited_rate) {
  const auto new_rate = written_number(entry, rate_path);
  if (new_rate == 0 || written_number(entry, burst_path) == 0) return true;
  return new_rate && inherited_rate.is_known() &&
         lowers_quota(rate_path, static_cast<long double>(inherited_rate.number), *new_rate);
}

bool keeps_retention(const tempo::Tenant& entry, const tempo::Setting& inherited_retention) {
  return inherited_retention.is_known() && written_number(entry, retention_field) ==
                                               static_cast<long double>(inherited_retention.number);
}

}  // namespace

// A tenant that is too fast, or is not wanted at all, must not get more.
bool Improvements::may_lift_throttle(const tempo::Tenant& entry, BindingLimits& limits) {
  const auto is_refused_as = [&](const FindingInfo& info) {
    return config_map_.findings.collector().is_error_for(info, entry.name);
  };
  const TenantNameRules& names = config_map_.rule.names;
  if (matches_any(names.deny, entry.name) && is_refused_as(code::tenants_name_denied)) return false;
  if (is_one_of(entry.name, names.reserved) && is_refused_as(code::tenants_name_reserved))
    return false;
  return std::ranges::none_of(limits.of(entry, rate_path).refusing, [&](const Limit* limit) {
    return is_one_of(code::tenants_above_maximum.code, codes_of_breaches(*limit, entry, budget_));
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
  check_limits(limits.rule_limits, *entries.before, budget_, [&](const Diagnostic& old) {
    edit.old_violations.emplace(path_and_code_of(old), old.offending_value);
    return budget_.spend(steps_of(for_finding), comparing);
  });
  const bool may_lift = may_lift_throttle(*entries.after, limits.binding_limits);
  const auto is_improved = [&](const EditedField& field) {
    const auto refusing = limits.binding_limits.of(*entries.after, field.path).refusing;
    return is_improved_field(field, entries, refusing, may_lift, budget_) && !budget_.is_spent();
  };
  edit.only_improves = has_same_unknowns(*entries.before, *entries.after) &&
                       std::ranges::all_of(edited_fields(entries), is_improved);
  return edit;
}

TenantPair Improvements::entries_of(std::string_view tenant, Mode mode) {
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

const Improvements::Edit* Improvements::edit_of(std::string_view tenant, Mode mode) {
  const TenantPair entries = entries_of(tenant, mode);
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

const tempo::Tenant* Improvements::find_new_throttling_entry(std::string_view tenant, Mode mode) {
  const TenantPair entries = entries_of(tenant, mode);
  if (entries.before != nullptr || entries.after == nullptr || entries.after->name_has_placeholder)
    return nullptr;
  if (!inherited_) {
    const auto cost = estimate_retention_instructions(&before_, config_map_.review.setup);
    if (!budget_.spend(steps_of(cost), comparing)) return nullptr;
    inherited_ = read_inherited_settings();
  }
  return lowers_rate_or_stops(*entries.after, inherited_->rate) ? entries.after : nullptr;
}

bool Improvements::is_throttled_by_first_entry(std::string_view tenant, Mode mode) {
  if (tenant == "*") return false;
  const tempo::Tenant* entry = find_new_throttling_entry(tenant, mode);
  return entry != nullptr && inherited_ && keeps_retention(*entry, inherited_->retention);
}

void Improvements::advise_on_wildcard_throttle(Diagnostic& violation, Mode mode) {
  if (violation.tenant_name == "*" && violation.code == code::tenants_above_maximum.code &&
      find_new_throttling_entry("*", mode) != nullptr)
    start_hint_with(violation,
                    "to throttle all tenants without an entry, lower the default rate in "
                    "tempo.yaml instead of adding this entry");
}

bool Improvements::only_improves(std::string_view tenant, Mode mode) {
  const Edit* edit = edit_of(tenant, mode);
  return edit != nullptr && edit->only_improves;
}

EvidenceSet Improvements::evidence_for(const Diagnostic& violation, Mode mode) {
  const bool keeps_too_long =
      violation.code == code::tenants_above_maximum.code &&
      violation.path == violation.tenant_name + '.' + std::string(retention_field);
  if (keeps_too_long && is_throttled_by_first_entry(violation.tenant_name, mode))
    return {Evidence::improved};
  const Edit* edit = edit_of(violation.tenant_name, mode);
  if (edit == nullptr) return {};
  const bool is_about_name = violation.path == violation.tenant_name;
  const auto old = edit->old_violations.find(path_and_code_of(violation));
  if (!is_about_name && old == edit->old_violations.end()) return {};
  if (edit->only_improves) return {Evidence::improved};
  return evidence_if(is_about_name || old->second == violation.offending_value,
                     Evidence::kept_by_edit);
}

}  // namespace tempo_admission::policy
