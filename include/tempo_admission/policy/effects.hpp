// All that a policy can refuse or patch, in words for `policy validate`.
#pragma once

#include <chrono>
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
};

[[nodiscard]] std::vector<PolicyEffect> effects_of(const Policy& policy,
                                                   std::chrono::sys_seconds now);

}  // namespace tempo_admission::policy
