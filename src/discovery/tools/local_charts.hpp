// The charts in a repository that install Tempo, and what a chart's name and version come to. Knows
// nothing of values.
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

// By directory: each of Tempo's charts that the chart there is or depends on.
using LocalCharts = std::map<std::string, std::vector<ReleaseReference>, std::less<>>;
[[nodiscard]] LocalCharts find_local_charts(const Repository& repository);

// The Chart.yaml that a release installs; empty if it is not among the files.
[[nodiscard]] std::string find_chart_file(const ReleaseReference& release, const FileNames& names);

// The chart of a dependency or of a helmfile's release, in the version of the lock file beside it.
[[nodiscard]] helm::ChartVersion resolve_locked_version(const ReleaseReference& release,
                                                        Repository& repository,
                                                        std::vector<Gap>& gaps);

// If the release is one of lgtm-distributed, makes it one of the tempo-distributed in that chart.
void resolve_lgtm_subchart(Release& release);

// Whether the file is in the copy of a dependency that a chart has below its charts/, and that it
// declares as one of Tempo's charts from a repository.
[[nodiscard]] bool is_in_vendored_chart(std::string_view file, const Repository& repository);

}  // namespace tempo_admission::discovery
