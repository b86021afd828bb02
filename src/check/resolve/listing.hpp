// Lists installations in a report, and assigns the report's results to them.
#pragma once

#include <span>
#include <string>
#include <vector>
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/discovery/installation.hpp"

namespace tempo_admission::check {

// Returns a container whose Tempo image is untagged or tagged `latest`. Returns null if there is
// none, or if another tag or a comment specifies the installation's version.
[[nodiscard]] const discovery::WorkloadContainer* find_container_with_unpinned_image(
    const discovery::Installation& installation);

// Returns whether the result is about one of the installation's files. For a Helm release this is
// always true, because a release is checked together with only its own files.
[[nodiscard]] bool installation_reads_file(const discovery::Installation& installation,
                                           const CheckResult& result);

// Assigns each result to the installation that reads its file. No installation reads a Service, so
// its result is assigned to the installation that is closest to it in the directory tree.
void assign_results_to_installations(std::span<const discovery::Installation* const> installations,
                                     CheckReport& report);

// Adds the installation to the report, and lists each of `gaps` (inputs that could not be read) as
// not checked. `namespace_name` is used if the installation has no namespace.
void add_installation_to_report(const discovery::Installation& installation, std::vector<Gap> gaps,
                                const std::string& namespace_name, CheckReport& report);

}  // namespace tempo_admission::check
