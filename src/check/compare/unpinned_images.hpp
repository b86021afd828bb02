// Checks images without a fixed version, which any pull can upgrade.
#pragma once

#include <functional>
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/policy/finding_collector.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::check {

// Checks the same files again for another version of Tempo.
using CheckForVersion = std::function<CheckReport(tempo::Version)>;

// Warns about each unpinned image if its files work with an older Tempo, but not with the version
// that the tag 'latest' points to.
void report_unpinned_images(const CheckOptions& options,
                            const CheckForVersion& check_for_tempo_version,
                            const policy::FindingCollector& collector, CheckReport& report);

}  // namespace tempo_admission::check
