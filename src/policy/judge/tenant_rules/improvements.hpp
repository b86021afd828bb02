// An edit of a tenant must normally fix the tenant's old violations. But a flooding tenant has to
// be throttled at once, so an edit that only improves the tenant passes. This header recognizes
// one.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/tenant_rules/binding_limits.hpp"
#include "policy/model/text_rule.hpp"
#include "policy/tenants/tenant_changes.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/tempo/overrides.hpp"
#include "tempo_admission/tempo/setting.hpp"
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::policy {

// Compares two states of an overrides file on demand, and borrows its arguments. It has a budget of
// its own, and finds no improvement once that is spent.
class Improvements {
 public:
  Improvements(const ConfigMapUnderRule& config_map, const tempo::OverridesJudgement& before,
               const tempo::OverridesJudgement& after)
      : config_map_(config_map),
        before_(before),
        after_(after),
        budget_(config_map.spare_effort()) {}

  // Returns whether each changed value of the tenant lowers a quota, moves toward a limit that it
  // breaks, or lifts a throttle. Limits in a weaker mode than `mode` do not count.
  [[nodiscard]] bool only_improves(std::string_view tenant, Mode mode);

  // Returns whether the tenant gets its first entry, which keeps the retention that it inherited,
  // and lowers its rate or stops it. The entry "*" does not count, because it would pin that
  // retention for all present and future tenants.
  [[nodiscard]] bool is_throttled_by_first_entry(std::string_view tenant, Mode mode);

  // If a first entry "*" lowers the rate, and the violation is its value above a maximum, adds the
  // advice to lower the default rate instead.
  void advise_on_wildcard_throttle(Diagnostic& violation, Mode mode);

  // Takes a violation of a limit, or of a demand on names, in an edited tenant. Returns `improved`
  // if it may remain, `kept_by_edit` if it is old but must be fixed now, and nothing if it is new.
  [[nodiscard]] EvidenceSet evidence_for(const Diagnostic& violation, Mode mode);

 private:
  struct Edit {
    bool only_improves = false;
    // The offending values of the stored entry, by path and code.
    std::map<std::pair<std::string, std::string>, std::string> old_violations = {};
  };
  struct LimitsInMode {
    BindingLimits binding_limits;
    std::vector<Limit> rule_limits;
  };

  // What the tenants without an entry get from the stored files.
  struct InheritedSettings {
    tempo::Setting rate;
    tempo::Setting retention;
  };

  // Both are null if the ratchet does not apply.
  TenantPair entries_of(std::string_view tenant, Mode mode);
  // Returns the tenant's entry if it is new, and lowers the inherited rate or stops the tenant.
  const tempo::Tenant* find_new_throttling_entry(std::string_view tenant, Mode mode);
  bool may_lift_throttle(const tempo::Tenant& entry, BindingLimits& limits);
  // Returns null if the tenant is new, or the ratchet does not apply.
  const Edit* edit_of(std::string_view tenant, Mode mode);
  Edit compare_entries(const TenantPair& entries, Mode mode);
  [[nodiscard]] InheritedSettings read_inherited_settings() const;

  const ConfigMapUnderRule& config_map_;
  const tempo::OverridesJudgement& before_;
  const tempo::OverridesJudgement& after_;
  Effort budget_;
  std::optional<std::pair<TenantsByName, TenantsByName>> entries_;
  std::optional<InheritedSettings> inherited_;
  std::map<Mode, LimitsInMode> limits_;
  std::map<std::pair<std::string_view, Mode>, Edit> edits_;
};

}  // namespace tempo_admission::policy
