// Images that any pull upgrades.
#pragma once

#include <functional>
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/policy/finding_collector.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::check {

// The report on the same texts for another version of Tempo.
using CheckForVersion = std::function<CheckReport(tempo::Version)>;

// Warns of each image without a version whose files stop the Tempo of 'latest', but not an older
// one.
void report_unpinned_images(const CheckOptions& options, const CheckForVersion& check_for_version,
                            const policy::FindingCollector& collector, CheckReport& report);

}  // namespace tempo_admission::check
