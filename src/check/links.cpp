// Chooses what each installation shows to its neighbours, and links them.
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

// The places of the renders whose values alone say how Tempo runs.
std::set<std::string> renders_known_by_values(const ServicesByRelease& of_releases) {
  std::set<std::string> renders;
  for (const auto& [release, exposed] : of_releases)
    if (release->is_rendered && !release->exposed.is_output && exposed.is_known)
      renders.insert(release->render);
  return renders;
}

// Values and the output that is made of them describe one Tempo, so only one of them counts. The
// values are preferred, because their findings have exact lines.
bool counts_as_neighbour(const discovery::Installation& one,
                         const std::set<std::string>& known_by_values) {
  if (one.render.empty()) return true;
  if (known_by_values.contains(one.render)) return !one.exposed.is_output;
  return !one.is_rendered;
}

std::vector<discovery::ExposedServices> chosen_services(
    std::span<const discovery::Installation> installations, const ServicesByRelease& of_releases) {
  const std::set<std::string> known_by_values = renders_known_by_values(of_releases);
  std::vector<discovery::ExposedServices> chosen;
  for (const discovery::Installation& one : installations) {
    if (!counts_as_neighbour(one, known_by_values)) continue;
    if (one.release && !of_releases.contains(&one)) continue;
    for (auto& endpoint :
         chosen.emplace_back(one.release ? of_releases.at(&one) : one.exposed).endpoints)
      endpoint.has_tokens = !one.provisioning.declarations.empty();
  }
  return chosen;
}

}  // namespace

std::vector<discovery::Link> links_in(const LinkSources& all) {
  return discovery::resolve_links(chosen_services(all.installations, all.of_releases),
                                  all.external_references);
}

}  // namespace tempo_admission::check
