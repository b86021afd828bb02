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

void correct(InstallationDraft& found, const Correction& comment, const std::string& file) {
  Installation& installation = found.installation;
  const auto at = comment.value.find('@');
  const auto chart = comment.value.substr(0, at);
  if (comment.key == "chart" && installation.release && installs_tempo(chart)) {
    installation.release->chart = {chart,
                                   at == std::string::npos ? "" : comment.value.substr(at + 1)};
    installation.release->is_chart_unknown = installation.needs_rendering = false;
    resolve_lgtm_subchart(*installation.release);
    found.is_tempos = true;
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
         "this comment is not understood; write '# tempo-admission/tempo-version: 2.10', or for "
         "values '# tempo-admission/chart: tempo-distributed@2.26.2'"});
  }
}

std::vector<std::string> files_read_by(const InstallationDraft& found) {
  const Installation& one = found.installation;
  auto files = one.release ? files_of(*one.release) : std::vector<std::string>();
  for (const TempoFile& file : one.files) files.push_back(file.file);
  for (const WorkloadContainer& reader : one.readers) files.push_back(reader.place.file);
  if (found.scope != nullptr && found.scope->root) files.push_back(found.scope->root->file);
  return files;
}

// A comment is for the next installation that its file declares, or else for the last one. In a
// file that declares none, it is for all that read the file.
void apply_corrections(const Repository& repository, std::vector<InstallationDraft>& all,
                       std::vector<Gap>& unread) {
  std::map<std::string, std::multimap<std::uint32_t, InstallationDraft*>>
      declaring;  // by file and line
  std::map<std::string, std::set<InstallationDraft*>> reading;
  for (InstallationDraft& one : all) {
    declaring[one.installation.place.file].emplace(one.installation.place.line, &one);
    for (const std::string& file : files_read_by(one)) reading[file].insert(&one);
  }
  for (const FileFacts& facts : repository.facts) {
    for (const Correction& comment : facts.corrections) {
      const auto& own = declaring[facts.file];
      const auto next = own.lower_bound(comment.line);
      const auto meant = own.empty()
                             ? reading[facts.file]
                             : std::set{(next == own.end() ? std::prev(next) : next)->second};
      for (InstallationDraft* one : meant) correct(*one, comment, facts.file);
      if (meant.empty())
        unread.push_back({{facts.file, comment.line},
                          "no installation reads the file with this comment",
                          GapKind::file});
    }
  }
}

void describe_chart(Installation& installation) {
  if (installation.needs_rendering) {
    installation.release.reset();
    installation.gaps = {unknown_chart_gap(installation.place)};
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
                                 .is_from_newer_chart = true});
}

}  // namespace

// Two clusters that deploy one directory are told apart by their own kustomizations.
void finalize_drafts(std::vector<InstallationDraft>& found, const Repository& repository,
                     std::vector<Gap>& unread) {
  apply_corrections(repository, found, unread);
  std::erase_if(found, [](const InstallationDraft& one) { return !one.is_tempos; });
  std::map<std::string, std::set<const Scope*>> scopes;  // by place
  for (const InstallationDraft& one : found)
    scopes[one.installation.place.text()].insert(one.scope);
  for (InstallationDraft& one : found) {
    Installation& installation = one.installation;
    one.declared = installation.place;
    if (scopes[installation.place.text()].size() > 1 && one.scope && one.scope->root)
      installation.place = *one.scope->root;
    // A release has its namespace in its recipe.
    if (!installation.release) installation.place.namespace_name = one.declared.namespace_name;
    describe_chart(installation);
  }
}

}  // namespace tempo_admission::discovery
