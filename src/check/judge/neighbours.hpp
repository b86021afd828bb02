// Checks the network links of Tempo installations: from clients to Tempo, between its components,
// from Tempo to Prometheus, and between memberlist rings that could merge by accident.
#pragma once

#include <span>
#include <string>
#include <vector>
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/discovery/neighbours.hpp"
#include "tempo_admission/policy/finding_collector.hpp"

namespace tempo_admission::check {

// Returns the link's problems, such as a wrong port. Its address may resolve to several Services,
// and a problem counts only if it applies to all of them. The diagnostics have no position.
[[nodiscard]] std::vector<Diagnostic> find_link_mismatches(const discovery::Link& link);

// Returns an empty result at `place`, for findings that do not belong to a checked object.
[[nodiscard]] CheckResult make_empty_file_result(const Place& place,
                                                 const std::string& namespace_name);

// Checks the links, and adds a result for each location with a finding. A finding that several
// installations have is added once, and lists them all. The findings have no excerpt and do not
// quote the address, because it may contain credentials. `namespace_name` is the namespace given to
// the results.
void report_network_link_problems(std::span<const discovery::Link> links,
                                  const std::string& namespace_name,
                                  const policy::FindingCollector& collector, CheckReport& report);

}  // namespace tempo_admission::check
