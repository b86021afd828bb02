// The overall verdict of a scan, which all report formats share. It claims only what the scan has
// observed.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "app/policy_source.hpp"
#include "app/report/cluster_report.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/check/stored_objects.hpp"

namespace tempo_admission::app {

struct Verdict {
  enum class Answer : std::uint8_t { yes, no, unknown };

  std::string question;
  Answer answer = Answer::unknown;
  Lines reasons = {};  // whole sentences, the most urgent first

  [[nodiscard]] std::string_view answer_label() const;
  [[nodiscard]] std::string headline() const {
    return question + ' ' + std::string(answer_label()) + '.';
  }
};

// Whether the installed webhook enforces every rule and limit in all scanned namespaces.
[[nodiscard]] bool webhook_enforces_all_rules(const ClusterReport& report);

// Answers "May I enforce?", or "Is all well?" if the webhook already enforces everything. "Yes"
// requires a complete scan, every namespace ready or exempt, and a webhook that answered the probe
// with its installed mode and policy. A Tempo outage is always listed, but it turns the answer into
// "No" only for "Is all well?".
[[nodiscard]] Verdict verdict_of(const ClusterReport& report);

// Returns the reason why the webhook should not enforce in a namespace, or "" if the namespace is
// exempt or passes the policy of the scan.
[[nodiscard]] std::string why_not_ready(const check::EnforcementReadiness& row);
// A namespace is ready only if the policy that it passes is the installed one.
[[nodiscard]] bool is_ready_to_enforce(const check::EnforcementReadiness& row);

// Returns the names of the objects and files in the report that keep Tempo from starting.
[[nodiscard]] Lines obstacles_to_restart(const check::CheckReport& report);
// Returns "Tempo cannot restart with ...". `obstacles` must not be empty.
[[nodiscard]] std::string cannot_restart_line(const Lines& obstacles);

// Collects the findings that cause a Tempo outage now. Findings that only keep Tempo from
// restarting are left to obstacles_to_restart().
class Outages {
 public:
  void add(const check::CheckReport& report);
  // Returns a sentence for each of the first three outages, and one that counts the rest.
  [[nodiscard]] Lines lines() const;

 private:
  Lines causes_;
};

}  // namespace tempo_admission::app
