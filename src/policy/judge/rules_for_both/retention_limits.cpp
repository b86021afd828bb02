// Checks how long each tenant's traces are kept against one limit of the policy, and words the
// findings. A block is here a tenant's entry in the overrides file. A tenant without one gets the
// fallback: the block "*", or else what tempo.yaml says. The retention "of the process" is that of
// the compactor or its successor, and applies where the overrides set none.
#include "policy/judge/rules_for_both/retention_limits.hpp"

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

constexpr std::string_view all_unlisted = "*";

std::int64_t nanoseconds_of(const tempo::FieldValue& bound) {
  return std::get<std::int64_t>(bound.value);
}

std::string how_long(const Setting& retention, const tempo::FieldValue& bound) {
  if (retention.layer != nullptr && retention.layer->is_secret)
    return "for a time that is set in a Secret";
  if (retention.number == for_ever) return "for ever";
  return "for " + in_unit_of(bound, static_cast<long double>(retention.number),
                             in_largest_unit(static_cast<std::uint64_t>(retention.number),
                                             units_for_people));
}

// Returns the clause that says where the retention is set, or "" if that is the tenant's block. A
// Setting's `field` is its path in tempo.yaml, and is empty for a value from the overrides file.
std::string source_of(const Setting& retention) {
  if (!retention.flag.empty()) return ", by the flag -" + std::string(retention.flag);
  if (retention.number == for_ever) return ", because compaction is disabled";
  if (retention.field.empty()) return std::string();
  return (retention.position.known() ? ", by " : ", by the default of ") +
         std::string(retention.field);
}

// Returns whether the user has written a value that is still not known, as with a ${VARIABLE}.
bool is_from_variable(const Setting& retention) {
  return !retention.is_known() && retention.layer == nullptr &&
         (retention.position.known() || !retention.flag.empty());
}

enum class Shown : bool { value, nothing };

// Returns how the retention breaks the limit. `subject` starts the message, as in "tenant 'a'
// keeps". An unknown retention is reported only if it comes from a variable. Any other is in a file
// that is checked on its own, or whose absence is reported anyway.
std::optional<Diagnostic> retention_violation(const Limit& limit, const Setting& retention,
                                              const std::string& subject,
                                              Shown shown = Shown::value) {
  const auto make_violation = [&](const FindingInfo& info, const std::string& message_end) {
    Diagnostic violation =
        tenant_fault(info, subject + " traces " + message_end, std::string(retention.field),
                     retention.position, limit.reason);
    violation.offending_value = std::to_string(retention.number);
    return violation;
  };
  if (is_from_variable(retention) && !limit.placeholders_allowed)
    return make_violation(code::tenants_placeholder,
                          "for a time that cannot be checked" +
                              (shown == Shown::value ? ": " + retention.missing : ""));
  if (!retention.is_known()) return std::nullopt;
  const auto duration_words = [&](const tempo::FieldValue& bound) {
    return shown == Shown::value ? how_long(retention, bound) + source_of(retention)
                                 : "as long as tempo.yaml says";
  };
  if (limit.max && retention.number > nanoseconds_of(*limit.max))
    return make_violation(
        retention.number == for_ever ? code::tenants_unlimited : code::tenants_above_maximum,
        duration_words(*limit.max) + "; at most " + limit.max->text + " is allowed");
  if (limit.min && retention.number < nanoseconds_of(*limit.min))
    return make_violation(code::tenants_below_minimum, duration_words(*limit.min) + "; at least " +
                                                           limit.min->text + " is required");
  return std::nullopt;
}

void add_advice(Diagnostic& violation, const std::string& advice) {
  violation.hint += (violation.hint.empty() ? "" : "; ") + advice;
}

bool is_pattern(const std::string& glob) {
  return glob.find_first_of("*?") != std::string::npos;
}

bool is_for_all(const Limit& limit) {
  return limit.tenants.empty() || is_one_of(all_unlisted, limit.tenants);
}

// Returns whether the limit applies to the retention of tenants without an entry. A tenant that the
// limit names in full does not count, because it can be given an entry.
bool binds_default(const Limit& limit) {
  return !matches_any(limit.except, all_unlisted) && !limit.is_for_listed_tenants &&
         (limit.tenants.empty() || std::ranges::any_of(limit.tenants, is_pattern));
}

bool has_min_above_max_of(const Limit& limit, const Limit& other) {
  return limit.min && other.max && nanoseconds_of(*limit.min) > nanoseconds_of(*other.max);
}

// All tenants without an entry share one retention, which cannot be both at least 90d for
// "archive-*" and at most 30d for others. In such a conflict, the limit for some tenants is
// narrowed to those with an entry. A limit in a weaker mode, such as warn, never narrows a stricter
// one.
void narrow_conflicting_limits(const std::vector<Limit>& others, std::vector<Limit>& limits) {
  for (Limit& limit : limits) {
    const auto rules_it_out = [&](const Limit& other) {
      return other.mode >= limit.mode &&
             (has_min_above_max_of(limit, other) || has_min_above_max_of(other, limit));
    };
    if (!is_for_all(limit) && std::ranges::any_of(others, rules_it_out))
      limit.is_for_listed_tenants = true;
  }
}

// Returns the tenants that the limit names in full, and that have no entry.
std::vector<std::string_view> named_without_entry(const Limit& limit,
                                                  const tempo::Retentions& retentions) {
  std::vector<std::string_view> names;
  for (const std::string& name : limit.tenants)
    if (!is_pattern(name) && retentions.block_of(name) == nullptr &&
        !matches_any(limit.except, name))
      names.emplace_back(name);
  return names;
}

// Returns whether the stored files broke the limit in the same way. A first entry can bring a
// tenant under a limit, although its retention stays as it is.
bool was_violated_before(const Limit& limit, std::string_view tenant, const Setting& retention,
                         const tempo::Retentions* stored) {
  if (stored == nullptr || !stored->retention_of(tenant).is_same(retention)) return false;
  return !limit.is_for_listed_tenants || stored->block_of(tenant) != nullptr ||
         is_one_of(tenant, limit.tenants);
}

std::string who_keeps(std::string_view tenant, const tempo::Retentions& retentions) {
  if (tenant == all_unlisted) return "tenants without overrides keep";
  return "tenant " + in_quotes(tenant) +
         (retentions.block_of(tenant) == nullptr ? " has no entry, and keeps" : " keeps");
}

// Returns the advice for a tenant that inherits its retention. A policy is for the whole cluster,
// so a tenant that it names may belong to another Tempo.
std::string how_to_set(std::string_view tenant, const tempo::Retentions& retentions) {
  std::string advice = "set " + std::string(retention_field) + " for " + in_quotes(tenant);
  if (tenant == all_unlisted || retentions.block_of(tenant) != nullptr) return advice;
  return advice + ", or give the limit 'namespaces' if this Tempo has no such tenant";
}

// Wraps `report` so that each finding also gets the limit's scope. The result borrows both
// arguments.
RetentionReport with_scope_of(const Limit& limit, const RetentionReport& report) {
  return [&](RetentionFinding finding) {
    add_scope_of_bound(limit, finding.tenant, finding.diagnostic);
    return report(std::move(finding));
  };
}

// Checks either tempo.yaml or the overrides file against one limit.
class RetentionCheck {
 public:
  RetentionCheck(const Limit& limit, const tempo::Retentions& retentions,
                 const tempo::Retentions* stored, const RetentionReport& report)
      : limit_(limit),
        retentions_(retentions),
        stored_(stored),
        report_(with_scope_of(limit, report)) {}

  // Checks the fallback, if tempo.yaml decides it. A violation is reported even if an unseen
  // overrides file might replace the fallback with its block "*", because no other review would
  // catch it.
  void check_config() const {
    const bool are_blocks_known = retentions_.more_blocks.is_known();
    const bool is_fallback_from_config = !fallback_.field.empty();
    if (!is_fallback_from_config) return;
    const bool may_have_blocks = !are_blocks_known || !retentions_.blocks.empty();
    // A limit for particular tenants is checked with the overrides file, if that may have blocks.
    if (!limit_.tenants.empty() && may_have_blocks) return;
    if (!binds_default(limit_)) return check_named_tenants(TextFormat::config);
    if (auto violation = retention_violation(limit_, fallback_, who_keeps_fallback())) {
      if (!are_blocks_known)
        add_advice(*violation,
                   "change it here, even if the overrides give every tenant another retention");
      report_({.diagnostic = *std::move(violation),
               .tenant = all_unlisted,
               .is_old = is_old(fallback_, all_unlisted),
               .field = fallback_.field});
    }
    if (!are_blocks_known) warn_of_process();
  }

  void check_overrides() const {
    for (const TenantBlock& block : retentions_.blocks) {
      const bool is_wildcard = block.tenant == all_unlisted;
      const bool is_limited =
          is_wildcard ? binds_default(limit_) : is_under_limit(block.tenant, limit_);
      if (is_limited && !check_block(block)) return;
    }
    if (!binds_default(limit_)) return check_named_tenants(TextFormat::overrides);
    // A pattern such as "archive-*" also covers tenants without a block, who get the fallback.
    if (retentions_.block_of(all_unlisted) == nullptr && !limit_.tenants.empty())
      check_block({.tenant = all_unlisted});
  }

 private:
  // Returns whether this very setting, and not just an equal one, decides for unlisted tenants.
  [[nodiscard]] bool is_fallback(const Setting& setting) const { return &setting == &fallback_; }

  void check_named_tenants(TextFormat file) const {
    const TenantBlock* wildcard = retentions_.block_of(all_unlisted);
    Position position = wildcard != nullptr ? wildcard->position : Position();
    if (file == TextFormat::config) position = fallback_.position;
    for (const std::string_view name : named_without_entry(limit_, retentions_))
      if (!check_block({.tenant = name, .position = position})) return;
  }

  // The words name no tenant, because the overrides may be in a Secret or another ConfigMap.
  [[nodiscard]] std::string who_keeps_fallback() const {
    const bool is_compaction_disabled = is_fallback(retentions_.is_stopped);
    if (is_compaction_disabled) return "all tenants keep";
    return is_fallback(retentions_.of_process) ? "tenants without a retention of their own keep"
                                               : "tenants without overrides keep";
  }

  // Warns if the retention of the process breaks the limit while overrides.defaults hides it. A
  // tenant whose block sets no retention skips those defaults and gets it after all. The overrides
  // are unknown here, so such a tenant may exist.
  void warn_of_process() const {
    const Setting& of_process = retentions_.of_process;
    if (is_fallback(of_process) || retentions_.is_stopped.is_on()) return;
    if (auto violation = retention_violation(
            limit_, of_process, "a tenant whose overrides set no retention would keep")) {
      violation->severity = Severity::warning;
      report_({.diagnostic = *std::move(violation),
               .tenant = all_unlisted,
               .is_old = stored_ != nullptr && stored_->of_process.is_same(of_process),
               .is_advice = true,
               .field = of_process.field});
    }
  }

  [[nodiscard]] bool is_old(const Setting& retention, std::string_view tenant) const {
    return was_violated_before(limit_, tenant, retention, stored_);
  }

  // Returns whether a default that meets the limits for all tenants could still break this one. It
  // cannot break an exception that only raises the maximum.
  [[nodiscard]] bool needs_more_than_default() const {
    return !limit_.tenants.empty() && (!limit_.is_exception || limit_.min);
  }

  // Returns false if no more findings are wanted.
  bool check_block(const TenantBlock& block) const {  // NOLINT(modernize-use-nodiscard)
    const Setting& retention = retentions_.retention_of(block.tenant);
    const bool is_set_in_block = block.retention && &retention == &*block.retention;
    // If the fallback breaks a limit for all tenants, that is reported once, where it is set.
    if (!is_set_in_block && is_fallback(retention) && limit_.tenants.empty()) return true;
    const std::string subject = who_keeps(block.tenant, retentions_);
    auto violation = retention_violation(limit_, retention, subject);
    const bool is_advice =
        !violation && !is_set_in_block && !retention.is_known() && needs_more_than_default();
    if (is_advice) {
      violation =
          tenant_fault(code::tenants_required_field,
                       subject + " traces for a time that is not known: " + retention.missing,
                       /*path=*/std::string(), Position(), limit_.reason);
      violation->severity = Severity::warning;
    }
    if (!violation) return true;
    violation->path = std::string(block.tenant);
    if (!is_set_in_block) {
      violation->position = block.position;
      add_advice(*violation, how_to_set(block.tenant, retentions_));
    }
    return report_({.diagnostic = *std::move(violation),
                    .tenant = block.tenant,
                    .is_old = is_old(retention, block.tenant),
                    .is_advice = is_advice,
                    .field = retention.field});
  }

  const Limit& limit_;
  const tempo::Retentions& retentions_;
  const tempo::Retentions* stored_;
  RetentionReport report_;
  const Setting& fallback_ = retentions_.retention_with(nullptr);
};

// Checks the retentions that tenants inherit after a write, when both files are known.
class InheritanceCheck {
 public:
  InheritanceCheck(const Limit& limit, const RetentionChange& change, const RetentionReport& report)
      : limit_(limit), change_(change), report_(with_scope_of(limit, report)) {}

  void run() const {
    if (check_tenants_inheriting_from_config() && change_.before != nullptr)
      check_removed_entries(*change_.before);
  }

 private:
  // This and report() return false if no more findings are wanted.
  [[nodiscard]] bool check_tenants_inheriting_from_config() const {
    std::vector<std::string_view> tenants = named_without_entry(limit_, after_);
    if (binds_default(limit_)) tenants.push_back(all_unlisted);
    for (const TenantBlock& block : after_.blocks)
      if (block.tenant != all_unlisted && is_under_limit(block.tenant, limit_))
        tenants.push_back(block.tenant);
    return std::ranges::all_of(tenants, [&](std::string_view tenant) {
      return after_.retention_of(tenant).field.empty() || report(tenant, violation_for(tenant));
    });
  }

  // Checks what a tenant inherits once its entry is removed. Only the minimum applies, which
  // protects its stored traces. A maximum would force users to keep the entries of former tenants.
  void check_removed_entries(const tempo::Retentions& before) const {
    for (const TenantBlock& block : before.blocks) {
      if (block.tenant == all_unlisted || after_.block_of(block.tenant) != nullptr ||
          !is_under_limit(block.tenant, limit_))
        continue;
      auto violation = violation_for(block.tenant);
      if (violation && violation->code == code::tenants_below_minimum.code &&
          !report(block.tenant, std::move(violation)))
        return;
    }
  }

  // Returns whether the check of tempo.yaml already covers this retention: it is a new default, and
  // the limit is for all tenants.
  [[nodiscard]] bool is_left_to_config(const Setting& retention) const {
    const auto default_of = [](const tempo::Retentions& retentions) -> const Setting& {
      return retentions.retention_with(&retentions.defaults);
    };
    const auto is_the_default = [&] { return &retention == &default_of(after_); };
    return limit_.tenants.empty() && is_the_default() &&
           (change_.before == nullptr || !default_of(*change_.before).is_same(retention));
  }

  [[nodiscard]] std::optional<Diagnostic> violation_for(std::string_view tenant) const {
    const Setting& retention = after_.retention_of(tenant);
    if (is_left_to_config(retention)) return std::nullopt;
    if (change_.fetched == TextFormat::overrides) return violation_in_config(tenant, retention);
    const bool is_hidden = change_.fetched == TextFormat::config && !retention.field.empty();
    auto violation = retention_violation(limit_, retention, who_keeps(tenant, after_),
                                         is_hidden ? Shown::nothing : Shown::value);
    if (!violation) return violation;
    const TenantBlock* block = after_.block_of(tenant);
    const bool had_entry = change_.before != nullptr && change_.before->block_of(tenant) != nullptr;
    violation->path = tenant;
    violation->position = block != nullptr ? block->position : Position();
    add_advice(*violation, block == nullptr && had_entry ? "keep the entry with its retention"
                                                         : how_to_set(tenant, after_));
    return violation;
  }

  // Words the violation for a write of tempo.yaml. The writer may have no right to read the
  // ConfigMap with the overrides, so the message names a tenant only if the policy does.
  [[nodiscard]] std::optional<Diagnostic> violation_in_config(std::string_view tenant,
                                                              const Setting& retention) const {
    const bool is_named = is_one_of(tenant, limit_.tenants);
    auto violation =
        retention_violation(limit_, retention,
                            is_named ? "tenant " + in_quotes(tenant) + " keeps"
                                     : "tenants without a retention of their own keep");
    if (!violation) return violation;
    add_advice(*violation, "change it here, or first set " + std::string(retention_field) +
                               " in the overrides");
    if (is_named)
      add_advice(*violation, "give the limit 'namespaces' if this Tempo has no such tenant");
    return violation;
  }

  [[nodiscard]] bool report(std::string_view tenant, std::optional<Diagnostic> violation) const {
    if (!violation) return true;
    const bool is_old =
        was_violated_before(limit_, tenant, after_.retention_of(tenant), change_.before);
    return report_({.diagnostic = *std::move(violation), .tenant = tenant, .is_old = is_old});
  }

  const Limit& limit_;
  const RetentionChange& change_;
  RetentionReport report_;
  const tempo::Retentions& after_ = change_.after;
};

}  // namespace

// Limits for globs are first narrowed where they conflict with a limit for all tenants, and the
// remaining ones where they conflict with each other.
std::vector<Limit> with_a_possible_default(std::vector<Limit> limits) {
  for (const bool is_for_everybody : {true, false}) {
    std::vector<Limit> others;
    for (const Limit& limit : limits)
      if (binds_default(limit) && is_for_all(limit) == is_for_everybody) others.push_back(limit);
    narrow_conflicting_limits(others, limits);
  }
  return limits;
}

void check_retention(const Limit& limit, TextFormat file, const tempo::Retentions& retentions,
                     const tempo::Retentions* stored, const RetentionReport& report) {
  const RetentionCheck check(limit, retentions, stored, report);
  if (file == TextFormat::config)
    check.check_config();
  else
    check.check_overrides();
}

void check_inherited_retention(const Limit& limit, const RetentionChange& change,
                               const RetentionReport& report) {
  InheritanceCheck(limit, change, report).run();
}

bool pay_for_limit(const Limit& limit, const tempo::Retentions& retentions, const Model& model,
                   Effort& effort) {
  constexpr std::uint64_t instructions_per_limit = 30'000;  // This is rounded up.
  constexpr std::uint64_t instructions_per_name = 100;
  const GlobCost glob_cost = cost_of_names(limit);
  const std::uint64_t instructions_per_report = (2 * for_finding) + cost_of(model.suppressions);
  const auto pays_for = [&](const TenantBlock& block) {
    const std::uint64_t instructions_per_match = instructions_per_name + glob_cost.for_text +
                                                 ((glob_cost.for_byte + 1) * block.tenant.size());
    if (!effort.spend(steps_of(2 * instructions_per_match), checking_retention)) return false;
    return !is_under_limit(block.tenant, limit) ||
           effort.spend(steps_of(instructions_per_report), checking_retention);
  };
  return effort.spend(
             steps_of(instructions_per_limit + (limit.tenants.size() * instructions_per_report)),
             checking_retention) &&
         std::ranges::all_of(retentions.blocks, pays_for);
}

}  // namespace tempo_admission::policy
