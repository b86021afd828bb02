// Collects the Services and addresses of all installations, and finds the links between them.
#include "tempo_admission/discovery/links.hpp"
#include <set>
#include <span>
#include <string>
#include <vector>
#include "tempo_admission/check/check.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/neighbours.hpp"

namespace tempo_admission::check {
namespace {

// Returns the locations of the Helm releases that --render has rendered, but whose Services are
// also fully known from their values alone.
std::set<std::string> find_releases_with_services_known_from_values(
    const ServicesByRelease& release_services) {
  std::set<std::string> renders;
  for (const auto& [release, exposed] : release_services)
    if (release->is_rendered && !release->exposed.is_output && exposed.is_known)
      renders.insert(release->render);
  return renders;
}

// Returns true if links should be resolved against this installation. With --render, a release
// appears twice, as Helm values and as rendered output, and only one may count. The values are
// preferred if they determine the Services, because findings in them have exact line numbers.
bool should_resolve_links_to(const discovery::Installation& installation,
                             const std::set<std::string>& known_by_values) {
  if (installation.render.empty()) return true;
  if (known_by_values.contains(installation.render)) return !installation.exposed.is_output;
  return !installation.is_rendered;
}

std::vector<discovery::ExposedServices> collect_exposed_services(
    std::span<const discovery::Installation> installations,
    const ServicesByRelease& release_services) {
  const std::set<std::string> known_by_values =
      find_releases_with_services_known_from_values(release_services);
  std::vector<discovery::ExposedServices> services;
  for (const discovery::Installation& installation : installations) {
    if (!should_resolve_links_to(installation, known_by_values)) continue;
    if (installation.release && !release_services.contains(&installation)) continue;
    for (auto& endpoint :
         services
             .emplace_back(installation.release ? release_services.at(&installation)
                                                : installation.exposed)
             .endpoints)
      endpoint.has_tokens = !installation.provisioning.declarations.empty();
  }
  return services;
}

}  // namespace

std::vector<discovery::Link> links_in(const LinkSources& sources) {
  return discovery::resolve_links(
      collect_exposed_services(sources.installations, sources.of_releases),
      sources.external_references);
}

}  // namespace tempo_admission::check
