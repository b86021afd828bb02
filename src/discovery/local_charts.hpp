// The charts in a repository that install Tempo, and what a chart's name and version come to. Knows
// nothing of values.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "discovery/repository.hpp"

namespace tempo_admission::discovery {

class LocalCharts {
 public:
  explicit LocalCharts(Repository& repository);

  // By directory: each of Tempo's charts that the chart there is or depends on.
  [[nodiscard]] const std::map<std::string, std::vector<ReleaseReference>, std::less<>>& all()
      const {
    return charts_;
  }

  // The Chart.yaml that a release installs; empty if it is not among the files.
  [[nodiscard]] std::string chart_file_of(const ReleaseReference& release) const;

  // That of the nearest Chart.yaml above the file; empty if it is the top one, or there is none.
  [[nodiscard]] std::string_view directory_above(std::string_view file) const;

 private:
  Repository& repository_;
  std::map<std::string, std::vector<ReleaseReference>, std::less<>> charts_;
};

// The chart of a dependency or of a helmfile's release, in the version of the lock file beside it.
[[nodiscard]] helm::ChartVersion locked_chart(const ReleaseReference& release,
                                              Repository& repository, std::vector<Gap>& gaps);

// If the release is one of lgtm-distributed, makes it one of the tempo-distributed in that chart.
void unpack_bundle(Release& release);

}  // namespace tempo_admission::discovery
