// Checks how long each tenant's traces are kept against one limit of the policy, and formats the
// findings. An example of a limit is {min: 365d, tenants: ["archive-*"], except: [archive-test]}. A
// "general" limit has no list of `tenants`, and applies to every tenant.
//
// Tempo takes a tenant's settings from exactly one place: the tenant's entry in the overrides file
// (a TenantBlock), else the entry "*", else overrides.defaults in tempo.yaml. If that place sets no
// retention, the "global retention" of the compactor or its successor applies. The "default
// retention" is what a tenant without an entry ends up with in this way.
#include "policy/judge/rules_for_both/retention_limits.hpp"
#include "policy/tenants/bound_words.hpp"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "policy/change/retention_and_storage.hpp"
#include "policy/model/limit_exceptions.hpp"
#include "policy/model/model.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/text_rule.hpp"
#include "policy/tenants/bound_words.hpp"
#include "policy/tenants/comparison_cost.hpp"
#include "policy/verdict/tenant_findings.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/duration_text.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/field.hpp"
#include "tempo_admission/tempo/retentions.hpp"

namespace tempo_admission::policy {
namespace {

// The name of the wildcard entry. In a finding, it means all tenants without an entry.
constexpr std::string_view all_without_entry = "*";

const Setting& default_retention_of(const tempo::Retentions& retentions) {
  const TenantBlock* const no_entry = nullptr;
  return retentions.retention_for_tenant_entry(no_entry);
}

bool has_entry_for(std::string_view tenant, const tempo::Retentions& retentions) {
  return retentions.find_tenant_block(tenant) != nullptr;
}

// Returns whether tempo.yaml sets the retention. `field` is the path in tempo.yaml, and is empty
// for a value from the overrides file.
bool is_set_by_tempo_yaml(const Setting& retention) {
  return !retention.field.empty();
}

// Returns whether both retentions are set in the same place. Addresses can be compared because
// `Retentions` owns one Setting for each such place, and returns references to them.
bool is_same_setting_object(const Setting& first, const Setting& second) {
  return &first == &second;
}

std::int64_t nanoseconds_of(const tempo::FieldValue& bound) {
  return std::get<std::int64_t>(bound.value);
}

// Returns a phrase such as "for 90d", in the unit of the limit's bound.
std::string format_retention_duration(const Setting& retention, const tempo::FieldValue& bound) {
  const auto* source_file = retention.layer;
  if (source_file != nullptr && source_file->is_secret) return "for a time that is set in a Secret";
  if (retention.number == infinite_retention) return "for ever";
  return "for " + in_unit_of(bound, static_cast<long double>(retention.number),
                             format_in_largest_unit(static_cast<std::uint64_t>(retention.number),
                                                    display_duration_units));
}

// Returns the clause that says where the retention is set, or "" if an entry sets it.
std::string describe_retention_source(const Setting& retention) {
  if (!retention.flag.empty()) return ", by the flag -" + std::string(retention.flag);
  if (retention.number == infinite_retention) return ", because compaction is disabled";
  if (!is_set_by_tempo_yaml(retention)) return std::string();
  return (retention.position.known() ? ", by " : ", by the default of ") +
         std::string(retention.field);
}

// Returns whether the retention is set explicitly, but its value is unknown, as with a ${VARIABLE}.
bool is_retention_from_variable(const Setting& retention) {
  const bool is_explicitly_set = retention.position.known() || !retention.flag.empty();
  // `layer` is set only for a value from a tempo.yaml that is checked separately. That check
  // reports the variable.
  const bool is_reported_separately = retention.layer != nullptr;
  return !retention.is_known() && is_explicitly_set && !is_reported_separately;
}

// Says whether a message may quote the retention.
enum class RetentionVisibility : bool { visible, hidden };

// Returns how the retention breaks the policy's limit, or nullopt. `subject` starts the message, as
// in "tenant 'a' keeps". A retention from a ${VARIABLE} is a violation, because it cannot be
// checked. Other unknown retentions pass here: their file is checked on its own, or is reported as
// missing.
std::optional<Diagnostic> retention_violation(
    const Limit& limit, const Setting& retention, const std::string& subject,
    RetentionVisibility visibility = RetentionVisibility::visible) {
  const auto make_violation = [&](const FindingInfo& info, const std::string& message_end) {
    Diagnostic violation = tenant_fault(info, subject + " traces " + message_end,
                                        std::string(retention.field), retention.position);
    add_reason(violation, reason_for_tenant(limit, ""));
    violation.offending_value = std::to_string(retention.number);
    return violation;
  };
  const bool is_allowed = limit.placeholders_allowed && !retention.is_lifted();
  if (is_retention_from_variable(retention) && !is_allowed)
    return make_violation(
        code::tenants_placeholder,
        "for a time that cannot be checked against the policy" +
            (visibility == RetentionVisibility::visible ? ": " + retention.missing : ""));
  if (!retention.is_known()) return std::nullopt;
  const auto describe_duration = [&](const tempo::FieldValue& bound) {
    return visibility == RetentionVisibility::visible
               ? format_retention_duration(retention, bound) + describe_retention_source(retention)
               : "as long as tempo.yaml says";
  };
  if (limit.max && retention.number > nanoseconds_of(*limit.max))
    return make_violation(retention.number == infinite_retention ? code::tenants_unlimited
                                                                 : code::tenants_above_maximum,
                          describe_duration(*limit.max) + but_at_most(*limit.max));
  if (limit.min && retention.number < nanoseconds_of(*limit.min))
    return make_violation(code::tenants_below_minimum,
                          describe_duration(*limit.min) + but_at_least(*limit.min));
  return std::nullopt;
}

bool has_glob_wildcard(const std::string& glob) {
  return glob.find_first_of("*?") != std::string::npos;
}

bool applies_to_all_tenants(const Limit& limit) {
  return limit.tenants.empty();
}

bool is_for_all_tenants_or_wildcard(const Limit& limit) {
  return applies_to_all_tenants(limit) || is_one_of(all_without_entry, limit.tenants);
}

bool has_min_above_max_of(const Limit& limit, const Limit& other) {
  return limit.min && other.max && nanoseconds_of(*limit.min) > nanoseconds_of(*other.max);
}

// Restricts each limit that conflicts with one of `other_limits` to the tenants that have an entry.
// A pattern such as "archive-*" also matches tenants without an entry, which get the default
// retention. But no default can be both "at least 90d" for "archive-*" and "at most 30d" for the
// rest.
void restrict_conflicting_limits_to_tenants_with_entries(const std::vector<Limit>& other_limits,
                                                         std::vector<Limit>& limits) {
  for (Limit& limit : limits) {
    // Only a limit whose mode is at least as strict can narrow this one.
    const auto must_yield_to = [&](const Limit& other) {
      return other.mode >= limit.mode &&
             (has_min_above_max_of(limit, other) || has_min_above_max_of(other, limit));
    };
    if (!is_for_all_tenants_or_wildcard(limit) && std::ranges::any_of(other_limits, must_yield_to))
      limit.is_for_listed_tenants = true;  // "Listed" means listed in the overrides file.
  }
}

bool applies_only_to_tenants_with_entries(const Limit& limit) {
  return limit.is_for_listed_tenants;
}

// Returns whether the default retention must meet the policy's limit. A limit for exact names only,
// such as `tenants: [audit]`, does not constrain the default, because those tenants can be given
// entries.
bool limit_applies_to_default(const Limit& limit) {
  return !matches_any(limit.except, all_without_entry) &&
         !applies_only_to_tenants_with_entries(limit) &&
         (applies_to_all_tenants(limit) || std::ranges::any_of(limit.tenants, has_glob_wildcard));
}

// Returns the tenants that the limit lists by their exact names, and that have no entry.
std::vector<std::string_view> listed_tenants_without_entry(const Limit& limit,
                                                           const tempo::Retentions& retentions) {
  std::vector<std::string_view> names;
  for (const std::string& name : limit.tenants)
    if (!has_glob_wildcard(name) && !has_entry_for(name, retentions) &&
        !matches_any(limit.except, name))
      names.emplace_back(name);
  return names;
}

// Returns whether the stored files broke the limit in the same way.
bool was_violated_before(const Limit& limit, std::string_view tenant, const Setting& retention,
                         const tempo::Retentions* stored) {
  if (stored == nullptr || !stored->retention_of(tenant).is_same(retention)) return false;
  if (!applies_only_to_tenants_with_entries(limit)) return true;
  // This limit applies only to tenants that have an entry, or that it lists by exact name. The
  // violation is old only if the tenant was one of those before the write.
  return has_entry_for(tenant, *stored) || is_one_of(tenant, limit.tenants);
}

bool has_moved_toward_limit(const Limit& limit, std::string_view tenant, const Setting& retention,
                            const tempo::Retentions* stored) {
  if (stored == nullptr || !retention.is_known()) return false;
  const Setting& before = stored->retention_of(tenant);
  const bool is_too_long = limit.max && retention.number > nanoseconds_of(*limit.max);
  return before.is_known() &&
         (is_too_long ? retention.number < before.number : retention.number > before.number);
}

std::string format_message_start_for_tenant(std::string_view tenant,
                                            const tempo::Retentions& retentions) {
  if (tenant == all_without_entry) return "tenants without overrides keep";
  return "tenant " + in_quotes(tenant) +
         (has_entry_for(tenant, retentions) ? " keeps" : " has no entry, and keeps");
}

// Returns the hint for a tenant that inherits its retention. A policy is for the whole cluster, so
// a tenant that it lists may belong to another Tempo installation.
std::string hint_to_set_retention(std::string_view tenant, const tempo::Retentions& retentions) {
  std::string advice = "set " + std::string(retention_field) + " for " + in_quotes(tenant);
  if (tenant == all_without_entry || has_entry_for(tenant, retentions)) return advice;
  return advice + ", or give the limit 'namespaces' if this Tempo has no such tenant";
}

// Wraps `report` so that each message also says whether the limit is only for some namespaces. The
// result borrows both arguments.
RetentionReporter make_reporter_that_appends_limit_scope(const Limit& limit,
                                                         const RetentionReporter& report) {
  return [&](RetentionFinding finding) {
    add_scope_of_bound(limit, finding.tenant, finding.diagnostic);
    return report(std::move(finding));
  };
}

// Checks either tempo.yaml or the overrides file against one limit. The other file may be unknown.
class RetentionCheck {
 public:
  RetentionCheck(const Limit& limit, const tempo::Retentions& retentions,
                 const tempo::Retentions* stored, const RetentionReporter& report)
      : limit_(limit),
        retentions_(retentions),
        default_retention_(default_retention_of(retentions)),
        stored_(stored),
        report_(make_reporter_that_appends_limit_scope(limit, report)) {}

  // Checks the retention that tempo.yaml gives to the tenants without an entry.
  void check_config() const {
    if (!is_set_by_tempo_yaml(default_retention_)) return;  // The entry "*" sets their retention.
    // Leave a limit for specific tenants, such as "archive-*", to check_overrides(), because their
    // entries can satisfy it.
    const bool may_have_entries =
        !retentions_.are_all_tenants_known() || !retentions_.blocks.empty();
    if (!applies_to_all_tenants(limit_) && may_have_entries) return;
    if (!limit_applies_to_default(limit_))
      return check_named_tenants_without_entry(default_retention_.position);
    check_default_in_config();
    if (!retentions_.are_all_tenants_known()) warn_if_global_retention_breaks_limit();
  }

  // Checks each entry of the overrides file, and then the tenants without an entry. Those are
  // checked by name for a limit with `tenants: [audit]`, and all together for `tenants:
  // ["archive-*"]`. If the limit is for all tenants, check_config() checks them instead.
  void check_overrides() const {
    for (const TenantBlock& entry : retentions_.blocks) {
      const bool is_wildcard = entry.tenant == all_without_entry;
      const bool is_limited =
          is_wildcard ? limit_applies_to_default(limit_) : is_under_limit(entry.tenant, limit_);
      if (!is_limited) continue;
      if (const bool wants_more = check_entry(entry); !wants_more) return;
    }
    const TenantBlock* wildcard = retentions_.find_tenant_block(all_without_entry);
    if (!limit_applies_to_default(limit_))
      return check_named_tenants_without_entry(wildcard != nullptr ? wildcard->position
                                                                   : Position());
    // If the entry "*" exists, the loop has already checked the tenants without an entry.
    if (wildcard == nullptr && !applies_to_all_tenants(limit_))
      check_entry({.tenant = all_without_entry});
  }

 private:
  [[nodiscard]] bool is_compactor_disabled() const {
    return retentions_.compactor_disabled.is_on();
  }
  [[nodiscard]] const Setting& global_retention() const { return retentions_.of_process; }

  [[nodiscard]] bool is_source_of_default_retention(const Setting& setting) const {
    return is_same_setting_object(setting, default_retention_);
  }

  // Checks the tenants that the limit lists by their exact names. The findings point at `position`.
  void check_named_tenants_without_entry(Position position) const {
    for (const std::string_view name : listed_tenants_without_entry(limit_, retentions_)) {
      const bool wants_more = check_entry({.tenant = name, .position = position});
      if (!wants_more) return;
    }
  }

  // Checks the default retention in tempo.yaml. An unknown overrides file might replace that
  // default with its entry "*". The violation is reported anyway, because no other review would
  // catch it.
  void check_default_in_config() const {
    auto violation =
        retention_violation(limit_, default_retention_, format_message_start_for_default());
    if (!violation) return;
    if (!retentions_.are_all_tenants_known())
      end_hint_with(*violation,
                    "change it here, even if the overrides give every tenant another retention");
    report_({.diagnostic = *std::move(violation),
             .tenant = all_without_entry,
             .is_old = was_violated_before(limit_, all_without_entry, default_retention_, stored_),
             .field = default_retention_.field});
  }

  // Returns the start of a message about the default retention. It mentions no tenant, because the
  // overrides may be in a Secret or another ConfigMap.
  [[nodiscard]] std::string format_message_start_for_default() const {
    if (is_compactor_disabled()) return "all tenants keep";
    if (is_source_of_default_retention(global_retention()))
      return "tenants without a retention of their own keep";
    return "tenants without overrides keep";
  }

  // Warns if the compactor's global retention breaks the limit, although overrides.defaults sets
  // another retention. The global retention still applies to a tenant whose entry sets none,
  // because an entry does not inherit overrides.defaults. The entries are unknown here, so such a
  // tenant may exist.
  void warn_if_global_retention_breaks_limit() const {
    if (is_source_of_default_retention(global_retention()) || is_compactor_disabled()) return;
    auto violation = retention_violation(limit_, global_retention(),
                                         "a tenant whose overrides set no retention would keep");
    if (!violation) return;
    violation->severity = Severity::warning;
    report_({.diagnostic = *std::move(violation),
             .tenant = all_without_entry,
             .is_old = stored_ != nullptr && stored_->of_process.is_same(global_retention()),
             .is_advice = true,
             .field = global_retention().field});
  }

  // Returns a warning for a tenant that inherits its retention from an unknown tempo.yaml. Returns
  // nullopt if no warning is needed, because the check of tempo.yaml is enough.
  [[nodiscard]] std::optional<Diagnostic> unknown_retention_warning(
      const Setting& retention, const std::string& subject) const {
    // No warning is needed for a limit on all tenants, because tempo.yaml is checked against those
    // separately. A retention that meets them also meets an exception that only raises the maximum,
    // such as "the tenant 'audit' may keep 365d".
    const bool only_allows_more = limit_.is_exception && !limit_.min;
    if (applies_to_all_tenants(limit_) || only_allows_more) return std::nullopt;
    Diagnostic warning =
        tenant_fault(code::tenants_required_field,
                     subject + " traces for a time that is not known: " + retention.missing,
                     /*path=*/std::string(), Position());
    add_reason(warning, reason_for_tenant(limit_, ""));
    warning.severity = Severity::warning;
    return warning;
  }

  // Checks the retention of one tenant, and returns whether more findings are wanted. For a tenant
  // without an entry, `entry` is a placeholder with only the name and the position for the finding.
  bool check_entry(const TenantBlock& entry) const {  // NOLINT(modernize-use-nodiscard)
    const Setting& retention = retentions_.retention_of(entry.tenant);
    // A disabled compactor deletes nothing, and so overrules even the entry's own retention.
    const bool is_overruled =
        entry.retention && !is_same_setting_object(retention, *entry.retention);
    const bool is_inherited = !entry.retention || is_overruled;
    // If the default breaks a limit on all tenants, that is reported once, where the default is
    // set.
    if (is_inherited && is_source_of_default_retention(retention) && applies_to_all_tenants(limit_))
      return true;
    const std::string subject = format_message_start_for_tenant(entry.tenant, retentions_);
    auto violation = retention_violation(limit_, retention, subject);
    const bool inherits_unknown = !violation && is_inherited && !retention.is_known();
    if (inherits_unknown) violation = unknown_retention_warning(retention, subject);
    if (!violation) return true;
    violation->path = std::string(entry.tenant);
    violation->names_tenant = entry.tenant != all_without_entry;
    if (is_inherited) {
      violation->position = entry.position;
      end_hint_with(*violation, hint_to_set_retention(entry.tenant, retentions_));
    }
    return report_(
        {.diagnostic = *std::move(violation),
         .tenant = entry.tenant,
         .is_old = was_violated_before(limit_, entry.tenant, retention, stored_),
         .is_closer_to_limit =
             !is_inherited && has_moved_toward_limit(limit_, entry.tenant, retention, stored_),
         .is_advice = inherits_unknown,
         .field = retention.field});
  }

  const Limit& limit_;
  const tempo::Retentions& retentions_;
  const Setting& default_retention_;
  const tempo::Retentions* stored_;
  RetentionReporter report_;
};

// Checks the retentions that tenants inherit, when both files are available. It covers two cases
// that RetentionCheck misses: a tenant whose entry was removed, and a file that the webhook has
// fetched from another ConfigMap. The caller drops the findings that both checks report. No message
// quotes a fetched file, because the requesting user may have no right to read it.
class InheritanceCheck {
 public:
  InheritanceCheck(const Limit& limit, const RetentionChange& change,
                   const RetentionReporter& report)
      : limit_(limit),
        before_(change.before),
        after_(change.after),
        fetched_file_(change.fetched),
        report_(make_reporter_that_appends_limit_scope(limit, report)) {}

  void check_tenants() const {
    for (const std::string_view tenant : tenants_subject_to_limit()) {
      if (!is_set_by_tempo_yaml(after_.retention_of(tenant))) continue;
      const bool wants_more = report(tenant, find_violation(tenant));
      if (!wants_more) return;
    }
    if (before_ != nullptr) check_removed_entries();
  }

 private:
  // Returns the tenants to which the limit applies, including "*" if it applies to the default
  // retention.
  [[nodiscard]] std::vector<std::string_view> tenants_subject_to_limit() const {
    std::vector<std::string_view> tenants = listed_tenants_without_entry(limit_, after_);
    if (limit_applies_to_default(limit_)) tenants.push_back(all_without_entry);
    for (const TenantBlock& entry : after_.blocks)
      if (entry.tenant != all_without_entry && is_under_limit(entry.tenant, limit_))
        tenants.push_back(entry.tenant);
    return tenants;
  }

  // Checks the retention that a tenant inherits once its entry is removed. Only the policy's
  // minimum is checked, to protect the tenant's stored traces. Checking the maximum would force
  // users to keep the entries of former tenants.
  void check_removed_entries() const {
    for (const TenantBlock& entry : before_->blocks) {
      if (entry.tenant == all_without_entry || has_entry_for(entry.tenant, after_) ||
          !is_under_limit(entry.tenant, limit_))
        continue;
      auto violation = find_violation(entry.tenant);
      if (!violation || violation->code != code::tenants_below_minimum.code) continue;
      const bool wants_more = report(entry.tenant, std::move(violation));
      if (!wants_more) return;
    }
  }

  // Returns whether RetentionCheck already reports this retention. For example, a write sets the
  // default in tempo.yaml to 90d, and the policy allows 30d for all tenants. That is reported once,
  // and not again for each tenant that inherits the default.
  [[nodiscard]] bool is_already_reported_for_tempo_yaml(const Setting& retention) const {
    const auto default_in_config = [](const tempo::Retentions& retentions) -> const Setting& {
      return retentions.retention_for_tenant_entry(&retentions.defaults);
    };
    if (!applies_to_all_tenants(limit_) ||
        !is_same_setting_object(retention, default_in_config(after_)))
      return false;
    const bool is_set_by_this_write =
        before_ == nullptr || !default_in_config(*before_).is_same(retention);
    return is_set_by_this_write;
  }

  [[nodiscard]] std::optional<Diagnostic> find_violation(std::string_view tenant) const {
    const Setting& retention = after_.retention_of(tenant);
    if (is_already_reported_for_tempo_yaml(retention)) return std::nullopt;
    const bool is_only_config_written = fetched_file_ == TextFormat::overrides;
    return is_only_config_written ? find_violation_for_tempo_yaml_write(tenant, retention)
                                  : find_violation_for_overrides_write(tenant, retention);
  }

  // Returns the violation, if any, worded for a write of the overrides file. It points at the
  // tenant's entry.
  [[nodiscard]] std::optional<Diagnostic> find_violation_for_overrides_write(
      std::string_view tenant, const Setting& retention) const {
    const bool is_fetched = fetched_file_ == TextFormat::config && is_set_by_tempo_yaml(retention);
    auto violation = retention_violation(
        limit_, retention, format_message_start_for_tenant(tenant, after_),
        is_fetched ? RetentionVisibility::hidden : RetentionVisibility::visible);
    if (!violation) return violation;
    const TenantBlock* entry = after_.find_tenant_block(tenant);
    const bool had_entry = before_ != nullptr && has_entry_for(tenant, *before_);
    violation->path = tenant;
    violation->names_tenant = tenant != all_without_entry;
    violation->position = entry != nullptr ? entry->position : Position();
    end_hint_with(*violation, entry == nullptr && had_entry
                                  ? "keep the entry with its retention"
                                  : hint_to_set_retention(tenant, after_));
    return violation;
  }

  // Returns the violation, if any, worded for a write of tempo.yaml. The overrides file was
  // fetched, so the message mentions a tenant only if the policy lists that tenant.
  [[nodiscard]] std::optional<Diagnostic> find_violation_for_tempo_yaml_write(
      std::string_view tenant, const Setting& retention) const {
    const bool is_listed_in_limit = is_one_of(tenant, limit_.tenants);
    auto violation =
        retention_violation(limit_, retention,
                            is_listed_in_limit ? "tenant " + in_quotes(tenant) + " keeps"
                                               : "tenants without a retention of their own keep");
    if (!violation) return violation;
    end_hint_with(*violation, "change it here, or first set " + std::string(retention_field) +
                                  " in the overrides");
    if (is_listed_in_limit)
      end_hint_with(*violation, "give the limit 'namespaces' if this Tempo has no such tenant");
    return violation;
  }

  // Reports the violation, if there is one. Returns whether more findings are wanted.
  [[nodiscard]] bool report(std::string_view tenant, std::optional<Diagnostic> violation) const {
    if (!violation) return true;
    const bool is_old = was_violated_before(limit_, tenant, after_.retention_of(tenant), before_);
    return report_({.diagnostic = *std::move(violation), .tenant = tenant, .is_old = is_old});
  }

  const Limit& limit_;
  const tempo::Retentions* before_;  // It is null for a creation.
  const tempo::Retentions& after_;
  std::optional<TextFormat> fetched_file_;
  RetentionReporter report_;
};

}  // namespace

// Resolves conflicts over the default retention, by restricting limits for patterns such as
// "archive-*" to tenants that have an entry. The first pass handles conflicts with the limits for
// all tenants, and the second pass conflicts between two patterns.
std::vector<Limit> resolve_conflicts_over_default_retention(std::vector<Limit> limits) {
  std::vector<Limit> for_all_tenants;
  for (const Limit& limit : limits)
    if (limit_applies_to_default(limit) && is_for_all_tenants_or_wildcard(limit))
      for_all_tenants.push_back(limit);
  restrict_conflicting_limits_to_tenants_with_entries(for_all_tenants, limits);

  std::vector<Limit> for_patterns;
  for (const Limit& limit : limits)
    if (limit_applies_to_default(limit) && !is_for_all_tenants_or_wildcard(limit))
      for_patterns.push_back(limit);
  restrict_conflicting_limits_to_tenants_with_entries(for_patterns, limits);
  return limits;
}

void check_retention(const Limit& limit, TextFormat file, const tempo::Retentions& retentions,
                     const tempo::Retentions* stored, const RetentionReporter& report) {
  const RetentionCheck check(limit, retentions, stored, report);
  if (file == TextFormat::config)
    check.check_config();
  else
    check.check_overrides();
}

void check_inherited_retention(const Limit& limit, const RetentionChange& change,
                               const RetentionReporter& report) {
  InheritanceCheck(limit, change, report).check_tenants();
}

// Charges the budget for the worst case of one check, in which every tenant under the limit gets a
// finding, and returns whether the budget suffices. The costs are estimates in CPU instructions,
// which steps_of() converts.
bool charge_for_retention_check(const Limit& limit, const tempo::Retentions& retentions,
                                const Model& model, Effort& budget) {
  constexpr std::uint64_t cost_per_limit = 30'000;
  constexpr std::uint64_t cost_per_name = 100;
  constexpr std::uint64_t cost_per_name_byte = 1;
  // A message costs as much as two usual findings.
  constexpr std::uint64_t message_cost = 2 * for_finding;
  // An entry's name is matched with the limit's patterns once here, and once in the check.
  constexpr std::uint64_t matches_per_entry = 2;
  const GlobCost pattern_cost = cost_of_names(limit);
  const std::uint64_t cost_per_finding = message_cost + cost_of(model.suppressions);
  const auto charge = [&](std::uint64_t cost) {
    return budget.spend(steps_of(cost), retention_check_activity);
  };

  // A tenant that the limit lists can get a finding without having an entry.
  if (!charge(cost_per_limit + (limit.tenants.size() * cost_per_finding))) return false;
  for (const TenantBlock& entry : retentions.blocks) {
    const std::uint64_t cost_per_match =
        cost_per_name + pattern_cost.for_text +
        ((cost_per_name_byte + pattern_cost.for_byte) * entry.tenant.size());
    if (!charge(matches_per_entry * cost_per_match)) return false;
    if (is_under_limit(entry.tenant, limit) && !charge(cost_per_finding)) return false;
  }
  return true;
}

}  // namespace tempo_admission::policy
