// This header describes all that a policy can refuse or patch, in words for `policy validate`, the
// log and `scan`.
#pragma once

#include <chrono>
#include <set>
#include <string>
#include <vector>

#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::policy {

// An effect describes one rule or limit in the namespaces where it has one mode.
struct PolicyEffect {
  std::string name;  // Examples are "tenants/overrides", "retention" and "losses".
  Mode mode = Mode::off;
  std::string namespaces;  // Only the first few are listed.
  std::string action;      // An example is "refuses a bad overrides.yaml".
  // A limit that is in force is spelled out here: "ingestion.rate_limit_bytes max 50MB".
  std::string limit = {};

  [[nodiscard]] std::string line() const {
    return name + ": " + std::string(to_string(mode)) + " in " + namespaces + ": " + action;
  }
};

[[nodiscard]] std::vector<PolicyEffect> effects_of(const Policy& policy,
                                                   std::chrono::sys_seconds now);

// Returns the charts in the policy's recognize.charts, if a rule that is on selects Tempo by its
// label.
[[nodiscard]] std::set<std::string> recognized_charts(const Policy& policy);

}  // namespace tempo_admission::policy
