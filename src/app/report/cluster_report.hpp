// The contents of a scan's report, independent of the output format.
#pragma once

#include <chrono>
#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "app/command.hpp"
#include "app/installed/webhook_state.hpp"
#include "app/report/policy_difference.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/check/bounded_limits.hpp"
#include "tempo_admission/check/stored_objects.hpp"
#include "tempo_admission/policy/exceptions.hpp"

namespace tempo_admission::app {

// The writes that the webhook refused or would have refused, according to its Events.
struct RecentRefusedWrites {
  // The key by which Events are counted. `tenant`, `code` and `user` are empty if the Event lacks
  // the annotations that refusal_event_fields.hpp defines.
  struct Group {
    std::string namespace_name, kind, name, tenant, code, user;
    std::string reason;  // of the Event

    friend auto operator<=>(const Group&, const Group&) = default;
  };
  struct EventCount {
    std::size_t events = 0;
    std::chrono::sys_seconds last;
  };

  std::map<Group, EventCount> groups;
  std::optional<std::chrono::sys_seconds> oldest;
  std::string why_unknown;  // empty if all Events were listed
};

struct ClusterReport {
  check::ScanResults scan;
  std::string cluster = {};  // kubectl's context, or the API server's address
  std::chrono::sys_seconds time = {};
  std::optional<WebhookState> webhook = {};  // if nullopt, `scan.policy` has the reason
  std::optional<RecentRefusedWrites> recent_writes =
      {};                                        // nullopt if the Events were not requested
  std::vector<check::BoundedTable> limits = {};  // only for HTML
  std::vector<policy::PolicyException> exceptions = {};
  bool has_custom_exceptions = false;   // other than the namespaces that are always exempt
  std::vector<std::string> scope = {};  // the scanned namespaces; empty for the whole cluster
  bool has_explicit_policy = true;      // false for a scan without --policy
  std::string annotate_command = {};    // the `scan --annotate` command for the same scope
  std::optional<PolicyDifference> difference = {};  // set only in a preview of another policy

  [[nodiscard]] bool is_partial() const { return !scope.empty(); }
};

[[nodiscard]] inline bool scans_whole_cluster(const ScanCommand& command) {
  return command.namespaces.empty() || is_one_of("", command.namespaces);
}

// Returns the complete output of a scan, in the format that `command` selects.
[[nodiscard]] std::string format_scan_report(ClusterReport report, const ScanCommand& command);

}  // namespace tempo_admission::app
