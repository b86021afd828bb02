// Makes the policy reports in a cluster equal to the results of a scan.
#pragma once

#include <set>
#include <string>

#include "app/scan/cluster_writer.hpp"
#include "tempo_admission/check/stored_objects.hpp"

namespace tempo_admission::app {

// Writes only what differs, and only in these namespaces; the empty name stands for all. Of the two
// APIs it uses the first that the cluster has, because Policy Reporter would show both.
void sync_policy_reports(const check::StoredReport& complete,
                         const std::set<std::string>& namespaces, ClusterWriter& writer);

}  // namespace tempo_admission::app
