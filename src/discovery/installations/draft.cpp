#include "discovery/installations/draft.hpp"

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>
#include "discovery/text/object.hpp"
#include "discovery/text/repository.hpp"
#include "discovery/tools/local_charts.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/layers.hpp"
#include "tempo_admission/helm/charts.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::discovery {
namespace {

void apply_correction_comment(InstallationDraft& draft, const Correction& comment,
                              const std::string& file) {
  Installation& installation = draft.installation;
  const auto at = comment.value.find('@');
  const auto chart = comment.value.substr(0, at);
  if (comment.key == "chart" && installation.release && installs_tempo(chart)) {
    installation.release->chart = {chart,
                                   at == std::string::npos ? "" : comment.value.substr(at + 1)};
    installation.release->is_chart_unknown = installation.needs_rendering = false;
    resolve_lgtm_subchart(*installation.release);
    draft.is_tempo = true;
  } else if (comment.key == "tempo-version" && tempo::parse_version(comment.value)) {
    installation.tempo_version = comment.value;
    for (WorkloadContainer& reader : installation.readers) {
      reader.tag = comment.value;
      std::erase_if(installation.gaps, [&](const Gap& gap) {
        return !gap.variable.empty() && reader.image.ends_with(gap.variable);
      });
    }
  } else {
    installation.gaps.push_back(
        {{file, comment.line},
         "this comment is not understood; write '# tempo-admission/tempo-version: 3.1', or for "
         "values '# tempo-admission/chart: tempo-distributed@4.7.0'"});
  }
}

std::vector<std::string> files_read_by(const InstallationDraft& draft) {
  const Installation& installation = draft.installation;
  auto files = installation.release ? files_of(*installation.release) : std::vector<std::string>();
  for (const TempoFile& file : installation.files) files.push_back(file.file);
  for (const WorkloadContainer& reader : installation.readers) files.push_back(reader.place.file);
  if (draft.scope != nullptr && draft.scope->root) files.push_back(draft.scope->root->file);
  return files;
}

// Applies each "# tempo-admission/" comment to the first installation declared below it. If there
// is none below, it applies to the file's last installation. In a file that declares none at all,
// it applies to every installation that reads the file.
void apply_correction_comments(const Repository& repository, std::vector<InstallationDraft>& drafts,
                               std::vector<Gap>& unread_files) {
  std::map<std::string, std::multimap<std::uint32_t, InstallationDraft*>>
      declared_in_file;  // by file and line
  std::map<std::string, std::set<InstallationDraft*>> readers_of_file;
  for (InstallationDraft& draft : drafts) {
    declared_in_file[draft.installation.place.file].emplace(draft.installation.place.line, &draft);
    for (const std::string& file : files_read_by(draft)) readers_of_file[file].insert(&draft);
  }
  for (const FileFacts& facts : repository.facts) {
    for (const Correction& comment : facts.corrections) {
      const auto& drafts_by_line = declared_in_file[facts.file];
      const auto next = drafts_by_line.lower_bound(comment.line);
      const auto targets =
          drafts_by_line.empty()
              ? readers_of_file[facts.file]
              : std::set{(next == drafts_by_line.end() ? std::prev(next) : next)->second};
      for (InstallationDraft* draft : targets)
        apply_correction_comment(*draft, comment, facts.file);
      if (targets.empty())
        unread_files.push_back({{facts.file, comment.line},
                                "no installation reads the file with this comment",
                                GapKind::file});
    }
  }
}

void finalize_chart_version_and_layers(Installation& installation) {
  if (installation.needs_rendering) {
    installation.release.reset();
    installation.gaps = {make_unknown_chart_gap(installation.place)};
  }
  if (!installation.release) return;
  Release& release = *installation.release;
  // Helm applies every --set after all files.
  std::ranges::stable_partition(release.layers,
                                [](auto& layer) { return layer.parameter.empty(); });
  if (release.is_chart_unknown) return;
  const helm::ChartVersion& chart = release.chart;
  installation.chart = chart;
  installation.chart.name = helm::base_name(chart.name);
  if (!chart.version.empty() && installation.chart.name != helm::tenants_chart &&
      installs_tempo(chart.name) && !helm::chosen_release(chart))
    installation.gaps.push_back({.place = installation.place,
                                 .reason = "this version of the chart is not known here; try "
                                           "--render, or check what helm template prints",
                                 .is_from_unrecorded_chart = true});
}

}  // namespace

// If two clusters deploy the same directory, each installation is located at its cluster's
// kustomization, so that the two can be distinguished.
void finalize_drafts(std::vector<InstallationDraft>& drafts, const Repository& repository,
                     std::vector<Gap>& unread_files) {
  apply_correction_comments(repository, drafts, unread_files);
  std::erase_if(drafts, [](const InstallationDraft& draft) { return !draft.is_tempo; });
  std::map<std::string, std::set<const DeploymentScope*>> scopes;  // by installation location
  for (const InstallationDraft& draft : drafts)
    scopes[draft.installation.place.text()].insert(draft.scope);
  for (InstallationDraft& draft : drafts) {
    Installation& installation = draft.installation;
    draft.declared_place = installation.place;
    if (scopes[installation.place.text()].size() > 1 && draft.scope && draft.scope->root)
      installation.place = *draft.scope->root;
    // Keeps the declared namespace, even if the location was just replaced. A Helm release does not
    // need this, because its namespace is in `recipe`.
    if (!installation.release)
      installation.place.namespace_name = draft.declared_place.namespace_name;
    finalize_chart_version_and_layers(installation);
    installation.set_aside_unknown_tool_keys();
  }
}

}  // namespace tempo_admission::discovery
