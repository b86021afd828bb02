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

// Empty for a duration in the tenant's own block.
std::string source_of(const Setting& retention) {
  if (!retention.flag.empty()) return ", by the flag -" + std::string(retention.flag);
  if (retention.number == for_ever) return ", because compaction is disabled";
  if (retention.field.empty()) return {};
  return (retention.position.known() ? ", by " : ", by the default of ") +
         std::string(retention.field);
}

// The user has written a value, and it is still not known.
bool is_from_variable(const Setting& retention) {
  return !retention.is_known() && retention.layer == nullptr &&
         (retention.position.known() || !retention.flag.empty());
}

enum class Shown : bool { value, nothing };

// `subject` starts the message: "tenant 'a' keeps". Other unknown values are not reported,
// because they are in a file that is judged on its own, or behind a gap that is reported anyway.
std::optional<Diagnostic> fault_of(const Limit& limit, const Setting& retention,
                                   const std::string& subject, Shown shown = Shown::value) {
  const auto fault = [&](const FindingInfo& info, const std::string& rest) {
    Diagnostic what = tenant_fault(info, subject + " traces " + rest, std::string(retention.field),
                                   retention.position, limit.reason);
    what.offending_value = std::to_string(retention.number);
    return what;
  };
  if (is_from_variable(retention) && !limit.placeholders_allowed)
    return fault(code::tenants_placeholder,
                 "for a time that cannot be checked" +
                     (shown == Shown::value ? ": " + retention.missing : ""));
  if (!retention.is_known()) return std::nullopt;
  const auto kept = [&](const tempo::FieldValue& bound) {
    return shown == Shown::value ? how_long(retention, bound) + source_of(retention)
                                 : "as long as tempo.yaml says";
  };
  if (limit.max && retention.number > nanoseconds_of(*limit.max))
    return fault(
        retention.number == for_ever ? code::tenants_unlimited : code::tenants_above_maximum,
        kept(*limit.max) + "; at most " + limit.max->text + " is allowed");
  if (limit.min && retention.number < nanoseconds_of(*limit.min))
    return fault(code::tenants_below_minimum,
                 kept(*limit.min) + "; at least " + limit.min->text + " is required");
  return std::nullopt;
}

void add_advice(Diagnostic& what, const std::string& advice) {
  what.hint += (what.hint.empty() ? "" : "; ") + advice;
}

bool is_pattern(const std::string& glob) {
  return glob.find_first_of("*?") != std::string::npos;
}

bool is_for_all(const Limit& limit) {
  return limit.tenants.empty() || is_one_of(all_unlisted, limit.tenants);
}

// A tenant that is named in full does not count, because it can be given an entry.
bool binds_default(const Limit& limit) {
  return !matches_any(limit.except, all_unlisted) && !limit.is_for_listed_tenants &&
         (limit.tenants.empty() || std::ranges::any_of(limit.tenants, is_pattern));
}

bool is_above(const Limit& one, const Limit& other) {
  return one.min && other.max && nanoseconds_of(*one.min) > nanoseconds_of(*other.max);
}

// A limit that is only tried must not relax an enforced one.
void give_way_to(const std::vector<Limit>& others, std::vector<Limit>& limits) {
  for (Limit& limit : limits) {
    const auto rules_it_out = [&](const Limit& other) {
      return other.mode >= limit.mode && (is_above(limit, other) || is_above(other, limit));
    };
    if (!is_for_all(limit) && std::ranges::any_of(others, rules_it_out))
      limit.is_for_listed_tenants = true;
  }
}

// The tenants that the limit names in full, and that have no entry.
std::vector<std::string_view> named_without_entry(const Limit& limit,
                                                  const tempo::Retentions& retentions) {
  std::vector<std::string_view> names;
  for (const std::string& name : limit.tenants)
    if (!is_pattern(name) && retentions.block_of(name) == nullptr &&
        !matches_any(limit.except, name))
      names.emplace_back(name);
  return names;
}

// A first entry can bring a tenant under a limit, although its retention stays as it is.
bool broke_it_before(const Limit& limit, std::string_view tenant, const Setting& retention,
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

// For a retention that the tenant inherits. A policy is for the whole cluster, so a tenant that it
// names may belong to another Tempo.
std::string how_to_set(std::string_view tenant, const tempo::Retentions& retentions) {
  std::string advice = "set " + std::string(retention_field) + " for " + in_quotes(tenant);
  if (tenant == all_unlisted || retentions.block_of(tenant) != nullptr) return advice;
  return advice + ", or give the limit 'namespaces' if this Tempo has no such tenant";
}

// The result borrows both arguments.
RetentionReport with_scope_of(const Limit& limit, const RetentionReport& report) {
  return [&](RetentionFinding found) {
    add_scope_of_bound(limit, found.tenant, found.what);
    return report(std::move(found));
  };
}

class RetentionCheck {
 public:
  RetentionCheck(const Limit& limit, const tempo::Retentions& retentions,
                 const tempo::Retentions* stored, const RetentionReport& report)
      : limit_(limit),
        retentions_(retentions),
        stored_(stored),
        report_(with_scope_of(limit, report)) {}

  // If the overrides are not at hand, their block "*" may hide this retention. It is refused all
  // the same: no other review would see it, and then a value within the limit harms nobody.
  void check_config() const {
    const bool are_blocks_known = retentions_.more_blocks.is_known();
    if (fallback_.field.empty()) return;
    if (!limit_.tenants.empty() && !(are_blocks_known && retentions_.blocks.empty())) return;
    if (!binds_default(limit_)) return check_named_tenants(TextFormat::config);
    if (auto what = fault_of(limit_, fallback_, who_keeps_fallback())) {
      if (!are_blocks_known)
        add_advice(*what,
                   "change it here, even if the overrides give every tenant another retention");
      report_({.what = *std::move(what),
               .tenant = all_unlisted,
               .is_old = is_old(fallback_, all_unlisted),
               .field = fallback_.field});
    }
    if (!are_blocks_known) warn_of_process();
  }

  void check_overrides() const {
    for (const TenantBlock& block : retentions_.blocks) {
      const bool is_wildcard = block.tenant == all_unlisted;
      if ((is_wildcard ? binds_default(limit_) : is_under_limit(block.tenant, limit_)) &&
          !check_block(block))
        return;
    }
    if (!binds_default(limit_)) return check_named_tenants(TextFormat::overrides);
    if (retentions_.block_of(all_unlisted) == nullptr && !limit_.tenants.empty())
      check_block({.tenant = all_unlisted});
  }

 private:
  void check_named_tenants(TextFormat file) const {
    const TenantBlock* wildcard = retentions_.block_of(all_unlisted);
    Position position = wildcard != nullptr ? wildcard->position : Position();
    if (file == TextFormat::config) position = fallback_.position;
    for (const std::string_view name : named_without_entry(limit_, retentions_))
      if (!check_block({.tenant = name, .position = position})) return;
  }

  // It names no tenant, because the overrides may be in a Secret or another ConfigMap.
  [[nodiscard]] std::string who_keeps_fallback() const {
    if (&fallback_ == &retentions_.is_stopped) return "all tenants keep";
    return &fallback_ == &retentions_.of_process ? "tenants without a retention of their own keep"
                                                 : "tenants without overrides keep";
  }

  // The defaults hide it, but not from a block in the overrides, which are not at hand.
  void warn_of_process() const {
    const Setting& of_process = retentions_.of_process;
    if (&of_process == &fallback_ || retentions_.is_stopped.is_on()) return;
    if (auto what =
            fault_of(limit_, of_process, "a tenant whose overrides set no retention would keep")) {
      what->severity = Severity::warning;
      report_({.what = *std::move(what),
               .tenant = all_unlisted,
               .is_old = stored_ != nullptr && stored_->of_process.is_same(of_process),
               .is_advice = true,
               .field = of_process.field});
    }
  }

  [[nodiscard]] bool is_old(const Setting& retention, std::string_view tenant) const {
    return broke_it_before(limit_, tenant, retention, stored_);
  }

  // An exception without a minimum is there to allow more, so the general limit covers it.
  [[nodiscard]] bool needs_more_than_default() const {
    return !limit_.tenants.empty() && (!limit_.is_exception || limit_.min);
  }

  // Returns false if no more findings are wanted.
  bool check_block(const TenantBlock& block) const {  // NOLINT(modernize-use-nodiscard)
    const Setting& retention = retentions_.retention_of(block.tenant);
    const bool is_own = block.retention && &retention == &*block.retention;
    // tempo.yaml has the finding about what all these tenants inherit.
    if (!is_own && &retention == &fallback_ && limit_.tenants.empty()) return true;
    const std::string subject = who_keeps(block.tenant, retentions_);
    auto what = fault_of(limit_, retention, subject);
    const bool is_advice = !what && !is_own && !retention.is_known() && needs_more_than_default();
    if (is_advice) {
      what = tenant_fault(code::tenants_required_field,
                          subject + " traces for a time that is not known: " + retention.missing,
                          {}, {}, limit_.reason);
      what->severity = Severity::warning;
    }
    if (!what) return true;
    what->path = std::string(block.tenant);
    if (!is_own) {
      what->position = block.position;
      add_advice(*what, how_to_set(block.tenant, retentions_));
    }
    return report_({.what = *std::move(what),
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

class InheritanceCheck {
 public:
  InheritanceCheck(const Limit& limit, const RetentionChange& change, const RetentionReport& report)
      : limit_(limit), change_(change), report_(with_scope_of(limit, report)) {}

  void run() const {
    if (check_heirs_of_config() && change_.before != nullptr)
      check_removed_entries(*change_.before);
  }

 private:
  // This and report() return false if no more findings are wanted.
  [[nodiscard]] bool check_heirs_of_config() const {
    std::vector<std::string_view> tenants = named_without_entry(limit_, after_);
    if (binds_default(limit_)) tenants.push_back(all_unlisted);
    for (const TenantBlock& block : after_.blocks)
      if (block.tenant != all_unlisted && is_under_limit(block.tenant, limit_))
        tenants.push_back(block.tenant);
    return std::ranges::all_of(tenants, [&](std::string_view tenant) {
      return after_.retention_of(tenant).field.empty() || report(tenant, fault_for(tenant));
    });
  }

  // Such a tenant may be gone for good, so no maximum keeps its entry. Its stored traces are still
  // under the minimum.
  void check_removed_entries(const tempo::Retentions& before) const {
    for (const TenantBlock& block : before.blocks) {
      if (block.tenant == all_unlisted || after_.block_of(block.tenant) != nullptr ||
          !is_under_limit(block.tenant, limit_))
        continue;
      auto what = fault_for(block.tenant);
      if (what && what->code == code::tenants_below_minimum.code &&
          !report(block.tenant, std::move(what)))
        return;
    }
  }

  // A new default that breaks a limit for all tenants is one error of tempo.yaml.
  [[nodiscard]] bool is_left_to_config(const Setting& retention) const {
    const auto default_of = [](const tempo::Retentions& all) -> const Setting& {
      return all.retention_with(&all.defaults);
    };
    return limit_.tenants.empty() && &retention == &default_of(after_) &&
           (change_.before == nullptr || !default_of(*change_.before).is_same(retention));
  }

  [[nodiscard]] std::optional<Diagnostic> fault_for(std::string_view tenant) const {
    const Setting& retention = after_.retention_of(tenant);
    if (is_left_to_config(retention)) return std::nullopt;
    if (change_.fetched == TextFormat::overrides) return fault_of_config(tenant, retention);
    const bool is_hidden = change_.fetched == TextFormat::config && !retention.field.empty();
    auto what = fault_of(limit_, retention, who_keeps(tenant, after_),
                         is_hidden ? Shown::nothing : Shown::value);
    if (!what) return what;
    const TenantBlock* block = after_.block_of(tenant);
    const bool had_entry = change_.before != nullptr && change_.before->block_of(tenant) != nullptr;
    what->path = tenant;
    what->position = block != nullptr ? block->position : Position();
    add_advice(*what, block == nullptr && had_entry ? "keep the entry with its retention"
                                                    : how_to_set(tenant, after_));
    return what;
  }

  // The tenants are in the other ConfigMap, so only those that the policy names are named.
  [[nodiscard]] std::optional<Diagnostic> fault_of_config(std::string_view tenant,
                                                          const Setting& retention) const {
    const bool is_named = is_one_of(tenant, limit_.tenants);
    auto what = fault_of(limit_, retention,
                         is_named ? "tenant " + in_quotes(tenant) + " keeps"
                                  : "tenants without a retention of their own keep");
    if (!what) return what;
    add_advice(*what, "change it here, or first set " + std::string(retention_field) +
                          " in the overrides");
    if (is_named) add_advice(*what, "give the limit 'namespaces' if this Tempo has no such tenant");
    return what;
  }

  [[nodiscard]] bool report(std::string_view tenant, std::optional<Diagnostic> what) const {
    if (!what) return true;
    const bool is_old =
        broke_it_before(limit_, tenant, after_.retention_of(tenant), change_.before);
    return report_({*std::move(what), tenant, is_old});
  }

  const Limit& limit_;
  const RetentionChange& change_;
  RetentionReport report_;
  const tempo::Retentions& after_ = change_.after;
};

}  // namespace

// The globs give way first to the limits for all tenants, and those that remain to each other.
std::vector<Limit> with_a_possible_default(std::vector<Limit> limits) {
  for (const bool is_for_everybody : {true, false}) {
    std::vector<Limit> others;
    for (const Limit& limit : limits)
      if (binds_default(limit) && is_for_all(limit) == is_for_everybody) others.push_back(limit);
    give_way_to(others, limits);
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
  constexpr std::uint64_t for_limit = 30'000;  // instructions, rounded up
  constexpr std::uint64_t for_name = 100;
  const GlobCost names = cost_of_names(limit);
  const std::uint64_t for_report = (2 * for_finding) + cost_of(model.suppressions);
  const auto pays_for = [&](const TenantBlock& block) {
    const std::uint64_t for_match =
        for_name + names.for_text + ((names.for_byte + 1) * block.tenant.size());
    if (!effort.spend(steps_of(2 * for_match), checking_retention)) return false;
    return !is_under_limit(block.tenant, limit) ||
           effort.spend(steps_of(for_report), checking_retention);
  };
  return effort.spend(steps_of(for_limit + (limit.tenants.size() * for_report)),
                      checking_retention) &&
         std::ranges::all_of(retentions.blocks, pays_for);
}

}  // namespace tempo_admission::policy
