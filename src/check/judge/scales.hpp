// The one way by which a finding that decide() has not made gets into a result, so that the policy
// weighs every finding.
#pragma once

#include <chrono>
#include <string_view>
#include <utility>
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/suppression.hpp"

namespace tempo_admission::check {

class Scales {
 public:
  Scales(policy::Policy policy, std::chrono::sys_seconds now)
      : policy_(std::move(policy)), now_(now) {}

  // Adds the finding with the policy's severity. Returns false if it is suppressed instead.
  bool add(ReportedFinding found, CheckResult& result) const {
    const auto concern = policy::concern_of(found.finding.what, result.namespace_name);
    if (const auto* suppression = policy::weigh(policy_, found.finding.what, concern, now_)) {
      result.suppressed.push_back({std::move(found), suppression->reason});
      ++result.suppressed_count;
      return false;
    }
    if (policy::denies(found.finding)) result.allowed = false;
    result.findings.push_back(std::move(found));
    return true;
  }

 private:
  policy::Policy policy_;
  std::chrono::sys_seconds now_;
};

}  // namespace tempo_admission::check
