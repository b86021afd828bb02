// Declares `InstallationDraft`, an installation that is still being assembled, and the steps of
// survey() in the order in which they run.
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

[[nodiscard]] inline Gap make_unknown_chart_gap(Place place) {
  return {.place = std::move(place),
          .reason = "its chart or its values cannot be read; render it first, with helm template",
          .kind = GapKind::file,
          .is_of_unknown_chart = true};
}

struct InstallationDraft {
  Installation installation;
  const DeploymentScope* scope = nullptr;
  bool is_tempo = true;  // the chart or a Tempo-specific setting identifies Tempo
  std::vector<ServiceEndpoint> endpoints = {};
  Address config = {};        // the tempo.yaml that the containers read
  Place declared_place = {};  // the installation's location before finalize_drafts()
  // The ConfigMap that this draft represents, if no container mounts it.
  const ConfigObject* unmounted_config_map = nullptr;
};

// Returns one draft installation for each group of containers that share a Tempo version and a
// tempo.yaml. A ConfigMap that has Tempo's label and files also gets a draft if no container mounts
// it. Adds the files that the containers read to `used_files`.
[[nodiscard]] std::vector<InstallationDraft> find_container_installations(
    const DeploymentScopes& scopes, Repository& repository, std::set<std::string>& used_files);

// Returns a draft installation for each Helm release, whatever its chart. Values that no release
// refers to get a separate draft, with the most likely chart. Adds the values files to
// `used_files`, but does not merge them.
[[nodiscard]] std::vector<InstallationDraft> find_release_installations(
    const DeploymentScopes& scopes, Repository& repository, std::set<std::string>& used_files);

// Pairs each tempo.yaml that no container mounts with the overrides file that it refers to, and
// removes the separate draft of that overrides file. The match must be unique: exactly one file of
// that name in the same release, in tempo.yaml's directory or in one above or below it.
void pair_unmounted_configs_with_overrides(std::vector<InstallationDraft>& drafts,
                                           Documents& documents);

// Applies the user's "# tempo-admission/" comments, removes the drafts that are not Tempo, and sets
// each installation's location. Marks releases of unknown charts as only partly known. A comment
// that applies to no installation is reported in `unread_files`.
void finalize_drafts(std::vector<InstallationDraft>& drafts, const Repository& repository,
                     std::vector<Gap>& unread_files);

// Returns the installation's Services, with Tempo's ports, TLS and multitenancy settings in each
// endpoint. A Helm release gets only a placeholder endpoint, because its chart is not applied yet.
[[nodiscard]] ExposedServices describe_declared_services(const InstallationDraft& draft,
                                                         Documents& documents);

// Finalizes the drafts and moves them into `result`, together with their exposed Services and the
// addresses found in all files.
void finish_survey(std::vector<InstallationDraft> drafts, const DeploymentScopes& scopes,
                   Repository& repository, Survey& result);

// Like finish_survey(), but also plans the Helm, kustomize and Compose commands for --render. A
// local chart that contains Tempo then counts as an installation. If an installation cannot be
// rendered, its `gaps` get the reason, or a command for the user to run.
void finish_survey_and_plan_rendering(std::vector<InstallationDraft> drafts,
                                      const DeploymentScopes& scopes,
                                      const std::string& namespace_name, Repository& repository,
                                      Survey& result);

}  // namespace tempo_admission::discovery
