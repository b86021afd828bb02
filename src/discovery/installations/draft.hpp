// An installation while it is being found, and the steps of a survey, in their order.
#pragma once

#include <set>
#include <string>
#include <utility>
#include <vector>
#include "discovery/installations/scopes.hpp"
#include "discovery/text/repository.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/layer.hpp"
#include "tempo_admission/discovery/neighbours.hpp"
#include "tempo_admission/discovery/survey_result.hpp"

namespace tempo_admission::discovery {

[[nodiscard]] inline Gap unknown_chart_gap(Place place) {
  return {.place = std::move(place),
          .reason = "its chart or its values cannot be read; render it first, with helm template",
          .kind = GapKind::file,
          .is_of_unknown_chart = true};
}

struct InstallationDraft {
  Installation installation;
  const Scope* scope = nullptr;
  bool is_tempos = true;  // by its chart, or by settings that only Tempo has
  std::vector<ServiceEndpoint> endpoints = {};
  Address config = {};  // of the tempo.yaml of its readers
  Place declared = {};  // its place before finish()
  // The ConfigMap that it stands for, if no container reads it.
  const ConfigObject* unmounted_config_map = nullptr;
};

// Containers of one version that share a tempo.yaml are one installation. So is a ConfigMap with
// Tempo's label and files that no container reads. Adds the files that they read to `used`.
[[nodiscard]] std::vector<InstallationDraft> find_container_installations(
    const Scopes& scopes, Repository& repository, std::set<std::string>& used);

// The releases of all charts. Values that nothing refers to make one more release of the chart that
// they are most likely for. Reads no values, and adds the files that hold them to `used`.
[[nodiscard]] std::vector<InstallationDraft> find_release_installations(
    const Scopes& scopes, Repository& repository, std::set<std::string>& used);

// Gives each tempo.yaml that no container reads the overrides file that it names, if exactly one of
// that name is in its release and on its path. That file is then no installation of its own.
void pair_unmounted_files(std::vector<InstallationDraft>& found, Documents& documents);

// Applies the comments that correct a guess, keeps Tempo's installations, gives each its place and
// notes unknown charts. A comment that is for none is added to `unread`.
void finalize_drafts(std::vector<InstallationDraft>& found, const Repository& repository,
                     std::vector<Gap>& unread);

// Describes the installation in each of its endpoints. A release gets only one bare endpoint,
// because no chart is applied here.
[[nodiscard]] ExposedServices describe_declared_services(const InstallationDraft& found,
                                                         Documents& documents);

// Finishes the installations and adds them to `result`, with their exposed Services and the
// addresses in all files.
void finish_survey(std::vector<InstallationDraft> found, const Scopes& scopes,
                   Repository& repository, Survey& result);

// As conclude(), but a chart of the user's own that has Tempo is an installation, too. One that
// cannot be rendered gets a gap that says why, or what to run instead.
void finish_survey_with_renders(std::vector<InstallationDraft> found, const Scopes& scopes,
                                const std::string& namespace_name, Repository& repository,
                                Survey& result);

}  // namespace tempo_admission::discovery
