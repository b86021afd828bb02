// How a report lists installations, and relates its results to them.
#pragma once

#include <span>
#include <string>
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/discovery/installation.hpp"

namespace tempo_admission::check {

// A container whose image has the tag `latest` or none; null if a tag or comment gives a version.
[[nodiscard]] const discovery::WorkloadContainer* find_unpinned_container(
    const discovery::Installation& installation);

// True if the result is about a file of the installation. A release has all that is judged with it.
[[nodiscard]] bool installation_reads_file(const discovery::Installation& installation,
                                           const CheckResult& result);

// Gives each result the installation that reads it, and a Service the nearest one.
void assign_results_to_installations(std::span<const discovery::Installation* const> installations,
                                     CheckReport& report);

// Lists the installation, and each of the gaps as not judged. `namespace_name` is the default.
void add_installation_to_report(const discovery::Installation& installation,
                                std::span<const Gap> gaps, const std::string& namespace_name,
                                CheckReport& report);

}  // namespace tempo_admission::check
