// All that a policy can refuse or patch, in words for `policy validate`, the log and `scan`.
#pragma once

#include <chrono>
#include <set>
#include <string>
#include <vector>

#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::policy {

// One rule or limit in the namespaces where it has one mode.
struct PolicyEffect {
  std::string name;  // "tenants/overrides", "retention", "losses"
  Mode mode = Mode::off;
  std::string namespaces;  // the first few
  std::string action;      // "refuses a bad overrides.yaml"
  std::string limit = {};  // "ingestion.rate_limit_bytes max 50MB", if it is one that is in force

  [[nodiscard]] std::string line() const {
    return name + ": " + std::string(to_string(mode)) + " in " + namespaces + ": " + action;
  }
};

[[nodiscard]] std::vector<PolicyEffect> effects_of(const Policy& policy,
                                                   std::chrono::sys_seconds now);

// Of recognize.charts, if a rule that is on selects Tempo by its label.
[[nodiscard]] std::set<std::string> recognized_charts(const Policy& policy);

}  // namespace tempo_admission::policy
