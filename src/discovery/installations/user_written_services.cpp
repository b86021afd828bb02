#include "discovery/installations/user_written_services.hpp"

#include <map>
#include <span>
#include <string>
#include <string_view>

#include "discovery/installations/draft.hpp"
#include "discovery/installations/scopes.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/nearest.hpp"
#include "tempo_admission/helm/release.hpp"
#include "tempo_admission/tempo/listening.hpp"

namespace tempo_admission::discovery {
namespace {

// Returns the release name in the Service's selector, or an empty string if it has none.
std::string selected_release_name(const Service& service) {
  constexpr std::string_view start = "app.kubernetes.io/instance=";
  for (const std::string& label : service.selector)
    if (label.starts_with(start)) return label.substr(start.size());
  return {};
}

// Converts a user-written Service, keeping only numeric target ports. A named `targetPort` refers
// to a port that the chart declares, and those ports are checked anyway.
helm::OwnService to_user_written_service(const Service& service) {
  helm::OwnService own_service{service.name, service.selector};
  for (const auto& [port, target] : service.targets)
    if (const auto number = tempo::parse_port_number(target))
      own_service.target_ports.insert(*number);
  return own_service;
}

}  // namespace

void add_user_written_services(std::span<InstallationDraft> releases,
                               const DeploymentScopes& scopes) {
  std::map<const DeploymentScope*, ClosestFileIndex<Installation>> by_scope;
  for (InstallationDraft& draft : releases) {
    Installation& installation = draft.installation;
    if (!draft.is_tempo || !installation.release || !installation.recipe) continue;
    auto place = installation.recipe->place;
    place.namespace_name = installation.recipe->namespace_name;
    for (const std::string& name : {std::string(), installation.recipe->name})
      by_scope[draft.scope].add(name, place, installation);
  }
  scopes.for_each(
      &Declarations::services, [&](const Service& service, const DeploymentScope& scope) {
        const auto& place = service.origin.place;
        Installation* installation = by_scope[&scope].find(selected_release_name(service), place);
        if (installation == nullptr || service.selector.empty()) return;
        // Without kustomize, a Service in an unrelated directory may belong to another cluster.
        if (scope.root || are_in_nested_directories(place.file, installation->place.file))
          installation->release->own_services.push_back(to_user_written_service(service));
      });
}

}  // namespace tempo_admission::discovery
