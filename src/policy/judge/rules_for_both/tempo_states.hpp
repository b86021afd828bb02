// A tenant's limits depend on two files: tempo.yaml has the defaults, and the overrides file has
// the tenants' entries. TempoStates provides both files as they are before and after the write of a
// ConfigMap, even if that ConfigMap holds only one of them.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/readings.hpp"
#include "tempo_admission/tempo/overrides.hpp"
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::policy {

// Selects the state before the write (`stored`) or after the write (`written`).
enum class Side : bool { stored, written };

// Reads each file when it is first needed, from the first of these places that applies:
// 1. the reviewed ConfigMap;
// 2. the ConfigMap with Tempo's other file, if the webhook has fetched it;
// 3. the review's "setup", which has the files that are known in advance, such as the files that
//    the command `check` has found in a repository.
class TempoStates {
 public:
  // A ConfigMapUnderRule is the reviewed ConfigMap together with one rule of the policy. The first
  // argument has a rule for tempo.yaml, and the second a rule for the overrides file. Both are
  // borrowed. Either may be null, but not both.
  TempoStates(const ConfigMapUnderRule* under_config_rule,
              const ConfigMapUnderRule* under_tenant_rule)
      : under_config_rule_(under_config_rule), under_tenant_rule_(under_tenant_rule) {}

  // Returns the parsed tempo.yaml, or null if the file is unknown or Tempo would not load it.
  [[nodiscard]] const ReadConfig* config(Side side);
  // Returns the tenants' entries, or none if they are not known.
  [[nodiscard]] const std::vector<tempo::Tenant>& entries(Side side);

  // Returns the ConfigMap's key at which findings are reported.
  [[nodiscard]] std::string key() const;
  // Returns whether a rule checks a tempo.yaml in the reviewed ConfigMap.
  [[nodiscard]] bool holds_config() const { return under_config_rule_ != nullptr; }
  // Returns the ConfigMap with the rule that reports the findings.
  [[nodiscard]] const ConfigMapUnderRule& subject() const {
    return holds_config() ? *under_config_rule_ : *under_tenant_rule_;
  }

 private:
  [[nodiscard]] const ReadConfig* config_of_setup(const ConfigMapUnderRule& config_map);
  [[nodiscard]] const std::vector<tempo::Tenant>& entries_of_setup(
      const ConfigMapUnderRule& config_map);

  const ConfigMapUnderRule* under_config_rule_;
  const ConfigMapUnderRule* under_tenant_rule_;
  // These keep the setup's tempo.yaml and overrides file once they are parsed.
  std::optional<ReadConfig> parsed_config_;
  tempo::SharedJudgement parsed_overrides_;
};

}  // namespace tempo_admission::policy
