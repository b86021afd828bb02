// Provides the defaults and the tenants' entries of one Tempo, before and after a write.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/readings.hpp"
#include "tempo_admission/tempo/overrides.hpp"
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::policy {

enum class Side : bool { stored, written };

// Reads each file when it is first needed. It looks in the reviewed object, and then in the
// ConfigMap with Tempo's other file. Last, it tries the files that the caller has supplied.
//
// The object is under a rule for tempo.yaml, a rule for tenants, or both. The class borrows what
// each of those rules has read of it. The argument for a missing rule is null.
class TempoStates {
 public:
  TempoStates(const ConfigMapUnderRule* under_config_rule,
              const ConfigMapUnderRule* under_tenant_rule)
      : under_config_rule_(under_config_rule), under_tenant_rule_(under_tenant_rule) {}

  // Returns tempo.yaml, or null if that is not known or Tempo refuses it.
  [[nodiscard]] const ReadConfig* config(Side side);
  // Returns the tenants' entries, or none if they are not known.
  [[nodiscard]] const std::vector<tempo::Tenant>& entries(Side side);

  // Returns the key of the file at which findings are reported.
  [[nodiscard]] std::string key() const;
  [[nodiscard]] bool holds_config() const { return under_config_rule_ != nullptr; }
  // Returns the view of the object for which findings are reported.
  [[nodiscard]] const ConfigMapUnderRule& subject() const {
    return holds_config() ? *under_config_rule_ : *under_tenant_rule_;
  }

 private:
  [[nodiscard]] const ReadConfig* config_of_setup();

  const ConfigMapUnderRule* under_config_rule_;
  const ConfigMapUnderRule* under_tenant_rule_;
  std::optional<ReadConfig> config_of_setup_;
  tempo::SharedJudgement entries_of_setup_;
};

}  // namespace tempo_admission::policy
