// Summarizes everything that a policy can refuse or patch. The commands `policy validate` and
// `scan` and the server's log print this summary. An example of one line is:
//
//   tenants/overrides: enforce in all: refuses a bad overrides.yaml
#pragma once

#include <chrono>
#include <set>
#include <string>
#include <vector>

#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::policy {

// One line of the summary of what a policy refuses or patches. A rule whose mode differs between
// namespaces has a line for each mode.
struct PolicyEffect {
  std::string name;  // A part of the policy, such as "tenants/overrides" or "retention".
  Mode mode = Mode::off;
  std::string namespaces;  // Either "all", or a list of the first few namespaces.
  std::string action;      // For example, "refuses a bad overrides.yaml".
  // If the effect comes from a limit on a setting, this is the limit in short form, such as
  // "ingestion.rate_limit_bytes max 50MB". It is empty for other effects, and in the mode `off`.
  std::string limit = {};

  [[nodiscard]] std::string line() const {
    return name + ": " + std::string(to_string(mode)) + " in " + namespaces + ": " + action;
  }
};

// Returns the summary of what the policy refuses or patches. `now` decides which temporary parts of
// the policy have expired.
[[nodiscard]] std::vector<PolicyEffect> effects_of(const Policy& policy,
                                                   std::chrono::sys_seconds now);

// Returns the Helm charts that the policy lists in `recognize.charts`. Their objects count as
// Tempo's even without the usual label app.kubernetes.io/name=tempo. Returns an empty set if no
// active rule selects objects by that label.
[[nodiscard]] std::set<std::string> recognized_charts(const Policy& policy);

}  // namespace tempo_admission::policy
