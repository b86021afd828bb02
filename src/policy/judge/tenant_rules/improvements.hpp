// An edit of a tenant must normally fix the tenant's old violations. But a tenant that floods Tempo
// has to be throttled at once, so an edit that only improves the tenant passes. This header
// recognizes such edits.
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

// Decides whether a write of the overrides file only improves a tenant. It compares entries on
// demand, and borrows its arguments. It has its own CPU budget, and finds no improvements once that
// is spent.
class Improvements {
 public:
  Improvements(const ConfigMapUnderRule& config_map, const tempo::OverridesJudgement& before,
               const tempo::OverridesJudgement& after)
      : config_map_(config_map),
        before_(before),
        after_(after),
        budget_(config_map.spare_effort()) {}

  // Returns whether every changed value of the tenant is an improvement: it lowers a quota such as
  // the rate, moves toward a limit of the policy that it breaks, or raises a throttled rate within
  // the limits. Limits in a weaker mode than `mode` do not count.
  [[nodiscard]] bool only_improves(std::string_view tenant, Mode mode);

  // Returns whether the write throttles a tenant by giving it its first entry. The entry must lower
  // the inherited rate or block the tenant, and must repeat the inherited retention. The entry "*"
  // does not count, because it would pin that retention for all present and future tenants.
  [[nodiscard]] bool is_tenant_throttled_by_new_entry(std::string_view tenant, Mode mode);

  // Extends the hint for a user who throttles all tenants by adding the entry "*", if a value in
  // that entry is above a maximum. The hint says to lower the default rate in tempo.yaml instead.
  void advise_on_wildcard_throttle(Diagnostic& violation, Mode mode);

  // Classifies an edited tenant's violation of a limit or of a naming rule. The result is:
  // - `Evidence::improved` if the edit only improves the tenant, so that the violation may remain;
  // - `Evidence::kept_by_edit` if the violation is old, but must be fixed now;
  // - empty if the violation is new.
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

  // The settings that tenants without an entry inherit from the stored files.
  struct InheritedSettings {
    tempo::Setting rate;
    tempo::Setting retention;
  };

  // Returns the tenant's entry before and after the write. Both are null if old errors are not
  // tolerated in this write.
  TenantPair find_old_and_new_entry(std::string_view tenant, Mode mode);
  // Returns the tenant's entry if it is new, and lowers the inherited rate or blocks the tenant.
  // Otherwise returns null.
  const tempo::Tenant* find_new_entry_that_lowers_rate(std::string_view tenant, Mode mode);
  bool may_raise_rate_or_burst(const tempo::Tenant& entry, BindingLimits& limits);
  // Returns the cached comparison of the tenant's old and new entry. Returns null if either entry
  // is missing, or if old errors are not tolerated in this write.
  const Edit* compare_tenant_entries_cached(std::string_view tenant, Mode mode);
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
