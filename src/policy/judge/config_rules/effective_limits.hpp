// Checks the defaults and the flags of one Tempo against a limit of the policy.
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "policy/judge/files/readings.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/tempo/effective_config.hpp"
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::policy {

// Two breaches of one limit are the same if their diagnostics have the same offending value.
struct LimitBreach {
  Diagnostic diagnostic;
  BrokenLimit limit;
};

// Checks one tempo.yaml together with its setup, which is what is known of how Tempo is run, such
// as the flags of its containers. It borrows both.
class EffectiveLimits {
 public:
  EffectiveLimits(const ReadConfig& config, Variables variables, const Setup& setup);

  // Checks what a tenant without an entry gets. The limit must apply to all tenants, and have `max`
  // or `allowed`. Finds nothing once `effort`, the budget of work, is spent.
  [[nodiscard]] std::optional<LimitBreach> check_default(const Limit& limit, Effort& effort) const;
  // Checks the flags that override the limited field of tempo.yaml, as long as `effort` lasts.
  [[nodiscard]] std::optional<LimitBreach> check_flags(const Limit& limit, Effort& effort) const;

  // Returns whether these entries leave no tenant with the default of this field.
  [[nodiscard]] bool is_default_replaced_by(const std::vector<tempo::Tenant>& entries,
                                            std::string_view field) const;

  [[nodiscard]] const tempo::EffectiveConfig& settings() const { return settings_; }

 private:
  [[nodiscard]] bool has_no_effect(std::string_view field) const;
  [[nodiscard]] std::optional<LimitBreach> check_file(const Limit& limit, std::string_view field,
                                                      Effort& effort) const;

  const ReadConfig& config_;
  Variables variables_;
  tempo::EffectiveConfig settings_;
};

}  // namespace tempo_admission::policy
