// A limit of the policy, such as "ingestion.rate_limit_bytes is at most 20MB", is checked on each
// tenant's entry in the overrides file. But a tenant without an entry gets a default, and a
// command-line flag can override tempo.yaml. EffectiveLimits checks those defaults and flags.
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

struct LimitViolation {
  Diagnostic diagnostic;  // Describes which value breaks the limit, and where.
  BrokenLimit limit;      // Describes what the policy requires, and why.
};

class EffectiveLimits {
 public:
  // `config` is the parsed tempo.yaml, and `variables` says whether Tempo expands ${NAME} in it.
  // `setup` has the flags of Tempo's containers. The config and the setup must outlive this object.
  EffectiveLimits(const ReadConfig& config, Variables variables, const Setup& setup);

  // Checks Tempo's default for the field that the policy's `limit` constrains. The limit must apply
  // to all tenants, and have a maximum or a list of allowed values. Returns nullopt if the default
  // meets the limit, or if the CPU budget `effort` runs out.
  [[nodiscard]] std::optional<LimitViolation> check_tenant_default(const Limit& limit,
                                                                   Effort& effort) const;
  // Checks the command-line flags that set the field which the policy's `limit` constrains. Returns
  // nullopt if they meet the limit, or if the CPU budget `effort` runs out.
  [[nodiscard]] std::optional<LimitViolation> check_flags(const Limit& limit, Effort& effort) const;

  // Returns true if no tenant gets the default of this field. For example, the overrides file may
  // have the wildcard entry "*", which serves every tenant without an entry of its own.
  [[nodiscard]] bool is_default_replaced_by_entries(const std::vector<tempo::Tenant>& entries,
                                                    std::string_view field) const;

  // Returns the values that Tempo runs with, from its flags, tempo.yaml and built-in defaults.
  [[nodiscard]] const tempo::EffectiveConfig& settings() const { return settings_; }

 private:
  // Returns whether the field's default needs no check, as when its feature is turned off.
  [[nodiscard]] bool can_skip_check_of_default(std::string_view field) const;
  // Does the work of check_tenant_default() if no flag sets the default.
  [[nodiscard]] std::optional<LimitViolation> check_tenant_default_in_tempo_yaml(
      const Limit& limit, std::string_view field, Effort& effort) const;

  const ReadConfig& config_;
  Variables variables_;
  tempo::EffectiveConfig settings_;
};

}  // namespace tempo_admission::policy
