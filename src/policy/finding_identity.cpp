#include "tempo_admission/policy/finding_identity.hpp"

#include <map>
#include <string>
#include <utility>
#include <vector>
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission::policy {

void drop_repeats_of_other_rules(std::vector<Finding>& findings) {
  // A rule with the ratchet may only warn of what another refuses.
  const auto identity = [](const Finding& one) {
    return std::pair(identity_across_rules(one), one.what.severity);
  };
  std::map<decltype(identity(findings.front())), const Finding*> strictest;
  for (const Finding& finding : findings) {
    const Finding*& best = strictest[identity(finding)];
    if (best == nullptr || finding.mode > best->mode) best = &finding;
  }
  std::vector<Finding> kept;
  for (const Finding& finding : findings)
    if (strictest[identity(finding)]->rule == finding.rule) kept.push_back(finding);
  findings = std::move(kept);
}

std::string identity_across_states(const Diagnostic& what) {
  std::string identity = what.code + '\0' + what.tenant_name + '\0' + what.offending_value + '\0';
  for (const char c : what.path) {
    const bool is_in_index = is_digit(c) && identity.ends_with('[');
    if (!is_in_index) identity += c;
  }
  return identity;
}

}  // namespace tempo_admission::policy
