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

// An effect is one line of the summary. A rule whose mode differs between namespaces has a line for
// each mode.
struct PolicyEffect {
  std::string name;  // A part of the policy, such as "tenants/overrides" or "retention".
  Mode mode = Mode::off;
  std::string namespaces;  // Either "all", or a list of the first few namespaces.
  std::string action;      // For example, "refuses a bad overrides.yaml".
  // If the effect comes from a limit on a setting, this is the limit in short form, such as
  // "ingestion.rate_limit_bytes max 50MB". It is empty for other effects, and in the mode off.
  std::string limit = {};

  [[nodiscard]] std::string line() const {
    return name + ": " + std::string(to_string(mode)) + " in " + namespaces + ": " + action;
  }
};

// Returns the whole summary. `now` decides which temporary parts of the policy have expired.
[[nodiscard]] std::vector<PolicyEffect> effects_of(const Policy& policy,
                                                   std::chrono::sys_seconds now);

// Rules usually find Tempo's objects by the label app.kubernetes.io/name=tempo. The policy's
// `recognize.charts` lists Helm charts whose objects count even without that label. Returns the
// names of these charts, or an empty set if no active rule selects by the label.
[[nodiscard]] std::set<std::string> recognized_charts(const Policy& policy);

}  // namespace tempo_admission::policy
