// Finds the charts in a repository that install Tempo, and resolves chart names and versions.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>
#include "discovery/text/file_names.hpp"
#include "discovery/text/repository.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/helm/release.hpp"

namespace tempo_admission::discovery {

// Maps a local chart's directory to the Tempo charts that it is a copy of or depends on.
using LocalCharts = std::map<std::string, std::vector<ReleaseReference>, std::less<>>;
[[nodiscard]] LocalCharts find_local_charts(const Repository& repository);

// Returns the local Chart.yaml that the release installs, or an empty string if there is none.
[[nodiscard]] std::string find_chart_file(const ReleaseReference& release, const FileNames& names);

// Returns the release's chart with the version that Chart.lock or helmfile.lock pins, if there is
// such a file. If the lock file has no version in the requested range, reports that in `gaps`.
[[nodiscard]] helm::ChartVersion resolve_locked_version(const ReleaseReference& release,
                                                        Repository& repository,
                                                        std::vector<Gap>& gaps);

// Rewrites a release of lgtm-distributed as a release of its tempo-distributed subchart. Leaves
// other releases unchanged.
void resolve_lgtm_subchart(Release& release);

// Returns whether the file is in a vendored Tempo chart: a directory under charts/ that the parent
// chart declares as a dependency from a remote repository.
[[nodiscard]] bool is_in_vendored_chart(std::string_view file, const Repository& repository);

}  // namespace tempo_admission::discovery
