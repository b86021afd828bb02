#include "policy/judge/rules_for_both/retention_limits.hpp"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "policy/change/retention_and_storage.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/text_rule.hpp"
#include "policy/verdict/tenant_findings.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/duration_text.hpp"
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

std::string how_long(const Setting& retention) {
  if (retention.layer != nullptr && retention.layer->is_secret)
    return "for a time that is set in a Secret";
  if (retention.number == for_ever) return "for ever";
  return "for " + in_largest_unit(static_cast<std::uint64_t>(retention.number), units_for_people);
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

// `who_keeps` starts the message: "tenant 'a' keeps". Other unknown values are not reported,
// because they are in a file that is judged on its own, or behind a gap that is reported anyway.
std::optional<Diagnostic> fault_of(const Limit& limit, const Setting& retention,
                                   const std::string& who_keeps) {
  const auto fault = [&](const FindingInfo& info, const std::string& rest) {
    Diagnostic what = tenant_fault(info, who_keeps + " traces " + rest,
                                   std::string(retention.field), retention.position, limit.reason);
    what.offending_value = std::to_string(retention.number);
    return what;
  };
  if (is_from_variable(retention) && !limit.placeholders_allowed)
    return fault(code::tenants_placeholder,
                 "for a time that cannot be checked: " + retention.missing);
  if (!retention.is_known()) return std::nullopt;
  const auto kept = [&] { return how_long(retention) + source_of(retention); };
  if (limit.max && retention.number > nanoseconds_of(*limit.max))
    return fault(
        retention.number == for_ever ? code::tenants_unlimited : code::tenants_above_maximum,
        kept() + "; at most " + limit.max->text + " is allowed");
  if (limit.min && retention.number < nanoseconds_of(*limit.min))
    return fault(code::tenants_below_minimum,
                 kept() + "; at least " + limit.min->text + " is required");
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

class RetentionCheck {
 public:
  RetentionCheck(const Limit& limit, const tempo::Retentions& retentions,
                 const tempo::Retentions* stored, const RetentionReport& report)
      : limit_(limit), retentions_(retentions), stored_(stored), report_(report) {}

  // If the overrides are not at hand, their block "*" may hide this retention. It is refused all
  // the same: no other review would see it, and then a value within the limit harms nobody.
  void check_config() const {
    const bool are_blocks_known = retentions_.more_blocks.is_known();
    if (!is_for_others() || fallback_.field.empty()) return;
    if (!limit_.tenants.empty() && !(are_blocks_known && retentions_.blocks.empty())) return;
    if (auto what = fault_of(limit_, fallback_, who_keeps_fallback())) {
      if (!are_blocks_known)
        add_advice(*what,
                   "change it here, even if the overrides give every tenant another retention");
      report_({*std::move(what), all_unlisted, is_old(fallback_, all_unlisted)});
    }
    if (!are_blocks_known) warn_of_process();
  }

  void check_overrides() const {
    for (const TenantBlock& block : retentions_.blocks) {
      const bool is_wildcard = block.tenant == all_unlisted;
      if ((is_wildcard ? is_for_others() : is_under_limit(block.tenant, limit_)) &&
          !check_block(block))
        return;
    }
    if (retentions_.block_of(all_unlisted) == nullptr && !limit_.tenants.empty() && is_for_others())
      check_block({.tenant = all_unlisted});
  }

 private:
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
               .is_advice = true});
    }
  }

  // Whether a tenant without a block of its own can be under the limit.
  [[nodiscard]] bool is_for_others() const {
    const auto may_lack_block = [&](const std::string& glob) {
      return is_pattern(glob) ? !limit_.is_for_listed_tenants
                              : retentions_.block_of(glob) == nullptr;
    };
    return !matches_any(limit_.except, all_unlisted) &&
           (limit_.tenants.empty() || std::ranges::any_of(limit_.tenants, may_lack_block));
  }

  [[nodiscard]] bool is_old(const Setting& retention, std::string_view tenant) const {
    return stored_ != nullptr && stored_->retention_of(tenant).is_same(retention);
  }

  // An exception without a minimum is there to allow more, so the general limit covers it.
  [[nodiscard]] bool needs_more_than_default() const {
    return !limit_.tenants.empty() && (!limit_.is_exception || limit_.min);
  }

  // For a retention that the block inherits.
  void place_at(const TenantBlock& block, Diagnostic& what) const {
    what.position = block.position;
    const std::string whom = block.tenant == all_unlisted && !binds_default(limit_)
                                 ? joined(limit_.tenants)
                                 : in_quotes(block.tenant);
    add_advice(what, "set " + std::string(retention_field) + " for " + whom);
  }

  // Returns false if no more findings are wanted.
  bool check_block(const TenantBlock& block) const {  // NOLINT(modernize-use-nodiscard)
    const Setting& retention = retentions_.retention_of(block.tenant);
    const bool is_own = block.retention && &retention == &*block.retention;
    // tempo.yaml has the finding about what all these tenants inherit.
    if (!is_own && &retention == &fallback_ && limit_.tenants.empty()) return true;
    const std::string who_keeps = block.tenant == all_unlisted
                                      ? "tenants without overrides keep"
                                      : "tenant " + in_quotes(block.tenant) + " keeps";
    auto what = fault_of(limit_, retention, who_keeps);
    const bool is_advice = !what && !is_own && !retention.is_known() && needs_more_than_default();
    if (is_advice) {
      what = tenant_fault(code::tenants_required_field,
                          who_keeps + " traces for a time that is not known: " + retention.missing,
                          {}, {}, limit_.reason);
      what->severity = Severity::warning;
    }
    if (!what) return true;
    what->path = std::string(block.tenant);
    if (!is_own) place_at(block, *what);
    return report_({*std::move(what), block.tenant, is_old(retention, block.tenant), is_advice});
  }

  const Limit& limit_;
  const tempo::Retentions& retentions_;
  const tempo::Retentions* stored_;
  const RetentionReport& report_;
  const Setting& fallback_ = retentions_.retention_with(nullptr);
};

}  // namespace

// A name with a variable may become any name.
bool is_under_limit(std::string_view tenant, const Limit& limit) {
  if (tenant.find('$') != std::string_view::npos) return true;
  return (limit.tenants.empty() || matches_any(limit.tenants, tenant)) &&
         !matches_any(limit.except, tenant);
}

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

}  // namespace tempo_admission::policy
