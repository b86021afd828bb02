// Synchronizes the policy reports in a cluster with the results of a scan.
#pragma once

#include <set>
#include <string>

#include "app/scan/cluster_writer.hpp"
#include "tempo_admission/check/stored_objects.hpp"

namespace tempo_admission::app {

// Writes only the reports that differ, and only in `namespaces`, where the empty name means all.
// Uses wgpolicyk8s.io if the cluster has it, and otherwise openreports.io, but never both, because
// Policy Reporter would show duplicates.
void sync_policy_reports(const check::ScanResults& complete_scan,
                         const std::set<std::string>& namespaces, ClusterWriter& writer);

}  // namespace tempo_admission::app
