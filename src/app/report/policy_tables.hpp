// What a scan says about the policy itself: what its rules reach, and what it lets pass on purpose.
#pragma once

#include "app/command.hpp"
#include "app/policy_source.hpp"
#include "app/report/cluster_report.hpp"
#include "app/report/table.hpp"

namespace tempo_admission::app {

// Sets the report's exceptions. A partial scan keeps only those of its namespaces, also in its
// reach.
void record_policy_exceptions(const ReadyPolicy& ready, const ScanCommand& command,
                              ClusterReport& report);

[[nodiscard]] Table exceptions_table(const ClusterReport& report);

// A row for each of the user's own rules and limits.
[[nodiscard]] Table reach_table(const ClusterReport& report);

// The sentences for the verdict about those that reach nothing.
[[nodiscard]] Lines describe_unmatched_rules(const ClusterReport& report);

}  // namespace tempo_admission::app
