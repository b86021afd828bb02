#include "discovery/tools/local_charts.hpp"

#include <algorithm>
#include <array>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "discovery/text/file_names.hpp"
#include "discovery/text/repository.hpp"
#include "discovery/text/trees.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/helm/charts.hpp"
#include "tempo_admission/helm/release.hpp"
#include "tempo_admission/kube/chart_range.hpp"

namespace tempo_admission::discovery {
namespace {

// The version of tempo-distributed that each release of lgtm-distributed bundles, newest first.
// Each bundled the latest version available at the time. Source: the tags of grafana/helm-charts.
constexpr auto bundled_versions =
    std::to_array<std::pair<std::string_view, std::string_view>>({{"3.0.1", "1.52.5"},
                                                                  {"3.0.0", "1.52.5"},
                                                                  {"2.1.0", "1.13.2"},
                                                                  {"2.0.0", "1.10.0"},
                                                                  {"1.0.1", "1.7.5"},
                                                                  {"1.0.0", "1.6.8"}});

// Returns the release's lock file, or an empty string if its tool has none or the file is missing.
std::string find_lock_file(const ReleaseReference& release, const Repository& repository) {
  const auto directory = directory_of(release.origin.place.file);
  if (release.tool == Tool::helmfile)
    return repository.find_first_file(directory, {"helmfile.lock"});
  if (release.tool != Tool::umbrella_chart) return {};
  return repository.find_first_file(directory, {"Chart.lock", "requirements.lock"});
}

}  // namespace

bool is_in_vendored_chart(std::string_view file, const Repository& repository) {
  for (auto directory = directory_of(file); !directory.empty(); directory = parent_of(directory)) {
    const auto parent = parent_of(directory);
    if (parent.substr(parent_of(parent).size()) != "charts/") continue;
    const auto dependencies_file =
        repository.find_first_file(parent_of(parent), {"requirements.yaml", "Chart.yaml"});
    for (const ReleaseReference& chart : repository.facts_of(dependencies_file).declared.releases)
      if (chart.directory.empty() && directory.substr(parent.size()) == chart.name + '/')
        return true;
  }
  return false;
}

LocalCharts find_local_charts(const Repository& repository) {
  LocalCharts charts;
  std::vector<const ReleaseReference*> parents;
  for (const FileFacts& facts : repository.facts) {
    for (const ReleaseReference& chart : facts.declared.releases) {
      if (is_in_vendored_chart(facts.file, repository)) continue;
      if (chart.is_chart && chart.directory.empty())
        charts[std::string(directory_of(facts.file))].push_back(chart);
      else if (chart.is_chart)
        parents.push_back(&chart);
    }
  }
  for (const ReleaseReference* parent : parents) {
    const Place& place = parent->origin.place;
    const auto file =
        repository.names.resolve(directory_of(place.file), parent->directory + "/Chart.yaml");
    const auto found = charts.find(directory_of(file));
    if (file.empty() || found == charts.end()) continue;
    for (ReleaseReference& chart : found->second)
      chart.origin.gaps.push_back({.place = place,
                                   .reason = "the values of this chart for its subchart " +
                                             in_quotes(parent->name) + " are not followed",
                                   .resolvable_by = Renderer::helm});
  }
  return charts;
}

// The lock file matters because Argo CD runs `helm dependency build`, which installs the locked
// version.
helm::ChartVersion resolve_locked_version(const ReleaseReference& release, Repository& repository,
                                          std::vector<Gap>& gaps) {
  helm::ChartVersion chart = release.chart;
  const auto file = find_lock_file(release, repository);
  const auto constraint = kube::parse_constraint(chart.version.empty() ? "*" : chart.version);
  const bool is_exact = chart.version.find_first_not_of("0123456789.") == std::string::npos &&
                        std::ranges::count(chart.version, '.') == 2;
  if (file.empty() || !constraint || is_exact) return chart;
  for (const Value& item : items_at(repository.documents.root_value_of(file), "dependencies"))
    if (text_at(item, "name") == helm::base_name(chart.name) &&
        kube::allows(*constraint, text_at(item, "version")))
      return {chart.name, text_at(item, "version"), chart.repository};
  gaps.push_back(
      {{file}, "this lock file has no version of the chart in the requested range; update it"});
  return chart;
}

std::string find_chart_file(const ReleaseReference& release, const FileNames& names) {
  if (release.directory.empty()) return {};
  const auto directory = directory_of(release.origin.place.file);
  const auto path = release.directory + "/Chart.yaml";
  const auto file = release.directory.starts_with('.') ? names.resolve(directory, path) : "";
  return file.empty() ? names.resolve_from_root(directory, path) : file;
}

void resolve_lgtm_subchart(Release& release) {
  if (helm::base_name(release.chart.name) != "lgtm-distributed") return;
  const auto constraint =
      kube::parse_constraint(release.chart.version.empty() ? "*" : release.chart.version);
  const auto bundled = std::ranges::find_if(bundled_versions, [&](const auto& row) {
    return constraint && kube::allows(*constraint, row.first);
  });
  release.chart = {"tempo-distributed",
                   bundled == bundled_versions.end() ? "unknown" : std::string(bundled->second)};
  release.subchart += release.subchart.empty() ? "tempo" : ".tempo";
  release.conditions.push_back(release.subchart + ".enabled");
}

}  // namespace tempo_admission::discovery
