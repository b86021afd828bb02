#include "discovery/installations/own_services.hpp"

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

// Empty if the Service selects the pods of any release.
std::string release_selected_by(const Service& service) {
  constexpr std::string_view start = "app.kubernetes.io/instance=";
  for (const std::string& label : service.selector)
    if (label.starts_with(start)) return label.substr(start.size());
  return {};
}

// A target with a name follows the chart's own ports, which are checked anyway.
helm::OwnService as_own_service(const Service& service) {
  helm::OwnService own{service.name, service.selector};
  for (const auto& [port, target] : service.targets)
    if (const auto number = tempo::parse_port_number(target)) own.target_ports.insert(*number);
  return own;
}

}  // namespace

void add_user_written_services(std::span<InstallationDraft> releases, const Scopes& scopes) {
  std::map<const Scope*, Nearest<Installation>> by_scope;
  for (InstallationDraft& found : releases) {
    Installation& one = found.installation;
    if (!found.is_tempos || !one.release || !one.recipe) continue;
    auto place = one.recipe->place;
    place.namespace_name = one.recipe->namespace_name;
    for (const std::string& name : {std::string(), one.recipe->name})
      by_scope[found.scope].add(name, place, one);
  }
  scopes.for_each(&Declarations::services, [&](const Service& service, const Scope& scope) {
    const auto& place = service.origin.place;
    Installation* one = by_scope[&scope].find(release_selected_by(service), place);
    if (one == nullptr || service.selector.empty()) return;
    // Outside of kustomize, a Service in another branch of the tree may be for another cluster.
    if (scope.root || are_in_nested_directories(place.file, one->place.file))
      one->release->own_services.push_back(as_own_service(service));
  });
}

}  // namespace tempo_admission::discovery
