// Judges how installations fit their clients, their Services, Prometheus and other rings.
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

// What is wrong with every endpoint of the link. The findings have no position.
[[nodiscard]] std::vector<Diagnostic> find_link_mismatches(const discovery::Link& link);

// For findings that belong to no checked object.
[[nodiscard]] CheckResult make_file_result(const Place& place, const std::string& namespace_name);

// Adds a result for each place with a finding. None has an excerpt or repeats an address, because
// credentials are written there. `namespace_name` is the default.
void judge_links(std::span<const discovery::Link> links, const std::string& namespace_name,
                 const policy::FindingCollector& collector, CheckReport& report);

}  // namespace tempo_admission::check
