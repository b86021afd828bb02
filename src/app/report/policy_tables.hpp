// The parts of a scan's report about the policy itself: the objects that each rule matches (its
// "reach"), and the exceptions that the policy allows.
#pragma once

#include "app/command.hpp"
#include "app/policy_source.hpp"
#include "app/report/cluster_report.hpp"
#include "app/report/table.hpp"

namespace tempo_admission::app {

// Fills `report.exceptions`. If only some namespaces were scanned, exceptions that match nothing in
// them are omitted, and are also removed from `report.scan.reach`.
void record_policy_exceptions(const ReadyPolicy& ready, const ScanCommand& command,
                              ClusterReport& report);

[[nodiscard]] Table exceptions_table(const ClusterReport& report);

// Returns a row for each rule and tenant limit that the user has written in the policy, with the
// number of objects that it matches.
[[nodiscard]] Table rule_matches_table(const ClusterReport& report);

// Returns sentences for the scan's verdict about the policy's rules and limits that match nothing.
[[nodiscard]] Lines describe_unmatched_rules(const ClusterReport& report);

}  // namespace tempo_admission::app
