// A policy can limit the value of a tenant's field, and can also restrict how a write changes that
// value. For example, a new limit demands that a rate drops from 100 to 10, while a rule's
// `maxChange` allows only 50% in one write. In such a conflict the limit wins, so that the tenant
// can be corrected. This file finds the "binding" limits, which can win in this way.
#pragma once

#include <list>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "policy/judge/config_map_under_rule.hpp"
#include "policy/model/text_rule.hpp"
#include "policy/tenants/max_change.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::policy {

// Finds the limits that take precedence over a rule's restrictions on changes. A limit is "binding"
// if it applies to the file that `config_map.rule` checks, and its mode is at least as strict as
// `mode`. `config_map` and `budget` are borrowed.
class BindingLimits {
 public:
  BindingLimits(const ConfigMapUnderRule& config_map, Mode mode, Effort& budget)
      : config_map_(config_map), mode_(mode), budget_(budget) {}

  // Returns the policy's limits on the tenant's field at `path`, in two lists:
  // - `written` has the limits as the policy states them.
  // - `refusing` has only the constraints that can refuse a write. A suppressed `max` is left out.
  // The result is valid until the next call. It is empty if the CPU budget runs out.
  [[nodiscard]] FieldLimits of(const tempo::Tenant& tenant, std::string_view path);
  // Returns the fields and sections that have a limit for any tenant.
  [[nodiscard]] std::set<std::string> limited_paths();

 private:
  // Returns the limits on this file, for all tenants and fields, whose mode is at least `mode_`.
  [[nodiscard]] std::vector<Limit> collect_limits_of_file() const;
  // Returns the limit without the constraints, such as `min` or `max`, whose findings the policy
  // suppresses or lowers to warnings.
  [[nodiscard]] Limit drop_suppressed_or_warning_constraints(Limit limit, std::string_view tenant,
                                                             std::string_view path) const;

  const ConfigMapUnderRule& config_map_;
  Mode mode_;
  Effort& budget_;
  // These are collected on first use, because few writes need them.
  std::optional<std::vector<Limit>> limits_of_file_;
  // Owns the limits that `FieldLimits::refusing` points to in the latest result.
  std::list<Limit> refusing_form_storage_;
};

}  // namespace tempo_admission::policy
