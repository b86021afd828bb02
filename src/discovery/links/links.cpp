// Determines which installations an address points to, and which memberlist rings may merge.
#include "tempo_admission/discovery/links.hpp"

#include <cstddef>
#include <iterator>
#include <map>
#include <optional>
#include <ranges>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>
#include "discovery/installations/draft.hpp"
#include "discovery/installations/scopes.hpp"
#include "discovery/links/client_builds.hpp"
#include "discovery/links/clusters.hpp"
#include "discovery/links/write_targets.hpp"
#include "discovery/text/file_names.hpp"
#include "discovery/text/repository.hpp"
#include "discovery/text/trees.hpp"
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/nearest.hpp"
#include "tempo_admission/discovery/neighbours.hpp"
#include "tempo_admission/discovery/survey_result.hpp"

namespace tempo_admission::discovery {
namespace {

// Returns the entries adjacent to `key` in sort order. Searching only these keeps the work
// independent of the repository's size.
template <class Item>
auto entries_adjacent_to_key(const std::multimap<std::string, Item>& entries,
                             const std::string& key) {
  constexpr int neighbours = 32;  // on each side
  const auto position = entries.lower_bound(key);
  return std::ranges::subrange(std::ranges::prev(position, neighbours, entries.begin()),
                               std::ranges::next(position, neighbours, entries.end()));
}

bool refers_to_service(const AddressReference& reference, const ServiceEndpoint& endpoint) {
  const std::string& namespace_name = reference.place.namespace_name;
  return endpoint.name == reference.name && endpoint.kind != ServiceEndpoint::Kind::compose &&
         (namespace_name == endpoint.namespace_name || namespace_name.empty() ||
          (endpoint.namespace_name.empty() && !reference.may_be_outside));
}

bool refers_to_compose_service(const AddressReference& reference, const ServiceEndpoint& endpoint,
                               const std::set<std::string>& projects) {
  return endpoint.name == reference.name && endpoint.kind == ServiceEndpoint::Kind::compose &&
         projects.contains(std::string(directory_of(endpoint.place.file)));
}

class AddressResolver {
 public:
  explicit AddressResolver(const ExternalReferences& external_references)
      : external_references_(external_references), write_targets_(external_references) {}

  // `exposed` must outlive this linker.
  void add(const ExposedServices& exposed) {
    for (const AddressReference& address : exposed.addresses) {
      Link link{.reference = address, .endpoints = exposed.endpoints};
      std::erase_if(link.endpoints, [&](const ServiceEndpoint& endpoint) {
        return !refers_to_service(address, endpoint) || !endpoint.suggested_service.empty();
      });
      if (address.use == AddressUse::remote_write) {
        link.endpoints = write_targets_.find_endpoints(address, exposed.place.file);
        for (ServiceEndpoint& endpoint : link.endpoints) endpoint.place = exposed.place;
      }
      if (address.use == AddressUse::ring)
        rings_.emplace(exposed.place.file,
                       MemberlistRing{.reference = address,
                                      .name = format_location(exposed.is_output ? exposed.place
                                                                                : address.place),
                                      .tempo = exposed.place});
      else if (!link.endpoints.empty())
        links_.push_back(std::move(link));
    }
    for (const ServiceEndpoint& endpoint : exposed.endpoints)
      if (endpoint.suggested_service.empty() ||
          !external_references_.service_names.contains(endpoint.name))
        endpoints_.emplace(endpoint.name + ' ' + endpoint.place.file, &endpoint);
  }

  // Links the address to the Tempo of each kustomize build that deploys it, or else to the nearest
  // matching endpoints. An address in a file that Compose mounts can reach only the services of
  // that Compose project.
  void add(const AddressReference& reference) {
    const std::string& file = reference.place.file;
    const auto projects =
        reference.is_in_cluster ? std::set<std::string>() : find_compose_projects(file);
    if (reference.use == AddressUse::ring && projects.empty())
      rings_.emplace(
          file, MemberlistRing{.reference = reference, .name = format_location(reference.place)});
    has_ring_flag_ |= reference.use == AddressUse::ring_flag;
    if (reference.use >= AddressUse::ring) return;
    Link nearest{reference, find_nearest_endpoints(reference, projects)};
    if (projects.empty() && add_link_for_each_build(nearest)) return;
    if (!nearest.endpoints.empty()) links_.push_back(std::move(nearest));
  }

  // Adds a link for each Tempo memberlist ring that may accidentally merge with another ring, and
  // returns all links. Two Tempo installations that join the same host name normally do not
  // conflict: they form one ring, or are copies in different clusters.
  std::vector<Link> links() && {
    for (const auto& [file, ring] : rings_) {
      if (has_ring_flag_ || !ring.tempo) continue;
      for (const auto& [other_file, other] : entries_adjacent_to_key(rings_, file)) {
        if (are_in_separate_clusters(file, other_file) ||
            (other.tempo && !are_distinct_memberlist_rings(ring, other)))
          continue;
        links_.push_back(
            {ring.reference, {{.name = other.name, .place = *ring.tempo, .is_known = true}}});
        break;
      }
    }
    return std::move(links_);
  }

 private:
  struct MemberlistRing {
    AddressReference reference;
    std::string name;                 // the ring's location, for messages
    std::optional<Place> tempo = {};  // nullopt for a ring of Loki or Mimir
  };

  [[nodiscard]] std::vector<ServiceEndpoint> find_nearest_endpoints(
      const AddressReference& reference, const std::set<std::string>& projects) const {
    const std::string& file = reference.place.file;
    std::map<std::tuple<bool, std::size_t, bool, bool>, std::vector<ServiceEndpoint>> by_closeness;
    for (const auto& [key, endpoint] :
         entries_adjacent_to_key(endpoints_, reference.name + ' ' + file)) {
      const std::string& endpoint_file = endpoint->place.file;
      if (projects.empty() ? refers_to_service(reference, *endpoint) &&
                                 !are_in_separate_clusters(file, endpoint_file)
                           : refers_to_compose_service(reference, *endpoint, projects))
        by_closeness[{endpoint->suggested_service.empty(), path_closeness(endpoint_file, file),
                      endpoint_file == file, endpoint->is_known}]
            .push_back(*endpoint);
    }
    if (by_closeness.empty()) return {};
    return std::move(by_closeness.rbegin()->second);
  }

  // Returns the endpoints of the build's installations that the address names. A Service that does
  // not exist counts only if the nearest match does not exist either.
  [[nodiscard]] std::vector<ServiceEndpoint> find_endpoints_in_build(
      const Link& nearest, const ClientBuild& build) const {
    const bool exists =
        !nearest.endpoints.empty() && nearest.endpoints[0].suggested_service.empty();
    std::vector<ServiceEndpoint> endpoints;
    for (const Place& place : build.installations) {
      const auto [first, last] = endpoints_.equal_range(nearest.reference.name + ' ' + place.file);
      for (const auto& [key, endpoint] : std::ranges::subrange(first, last))
        if (endpoint->place.line == place.line && refers_to_service(nearest.reference, *endpoint) &&
            (!exists || endpoint->suggested_service.empty()))
          endpoints.push_back(*endpoint);
    }
    return endpoints;
  }

  // Links the address to the Tempo in each build that deploys its file, leaving out the settings
  // that the build's overlays change. Returns false if no build has a Tempo with that address.
  bool add_link_for_each_build(const Link& nearest) {
    const auto builds = external_references_.builds.find(nearest.reference.place.file);
    if (builds == external_references_.builds.end()) return false;
    bool is_resolved = false;
    for (const ClientBuild& build : builds->second) {
      Link link{nearest.reference, find_endpoints_in_build(nearest, build)};
      is_resolved |= !link.endpoints.empty();
      if (link.endpoints.empty() || build.changes.address) continue;
      link.reference.may_name_tenant |= build.changes.tenant;
      if (build.changes.tls) link.reference.uses_tls.reset();
      links_.push_back(std::move(link));
    }
    return is_resolved;
  }

  [[nodiscard]] std::string format_location(const Place& place) const {
    return external_references_.is_one_cluster ? place.file : place.text();
  }

  [[nodiscard]] bool are_in_separate_clusters(std::string_view file, std::string_view other) const {
    return !external_references_.is_one_cluster && are_in_different_clusters(file, other);
  }

  [[nodiscard]] bool are_distinct_memberlist_rings(const MemberlistRing& a,
                                                   const MemberlistRing& b) const {
    const auto& [namespace_a, namespace_b] =
        std::tie(a.tempo->namespace_name, b.tempo->namespace_name);
    if (a.reference.name != b.reference.name) return true;
    if (namespace_a == namespace_b || namespace_a.empty() || namespace_b.empty()) return false;
    return external_references_.is_one_cluster ||
           are_in_nested_directories(a.tempo->file, b.tempo->file);
  }

  // Returns the directories of the Compose files that mount the file or one of its parent
  // directories.
  [[nodiscard]] std::set<std::string> find_compose_projects(std::string_view file) const {
    const auto& mounted = external_references_.mounted;
    for (; !file.empty(); file = parent_of(file))
      if (const auto found = mounted.find(normalize_path(file)); found != mounted.end())
        return found->second;
    return {};
  }

  const ExternalReferences& external_references_;
  RemoteWriteTargets write_targets_;
  std::multimap<std::string, const ServiceEndpoint*> endpoints_;  // by "NAME FILE"
  std::multimap<std::string, MemberlistRing> rings_;              // by file
  bool has_ring_flag_ = false;
  std::vector<Link> links_;
};

void record_compose_mounts(const std::string& file, Documents& documents,
                           ExternalReferences& external_references) {
  const std::string directory(directory_of(file));
  const auto mount = [&](const std::string& path) {
    if (!path.empty())
      external_references.mounted[normalize_path(directory + path)].insert(directory);
  };
  mount(std::string(name_of(file)));
  const Value& project = documents.root_value_of(file);
  for (const Member& config : members_at(project, "configs")) mount(text_at(config.value, "file"));
  for (const Member& service : members_at(project, "services"))
    for (const Value& volume : items_at(service.value, "volumes"))
      if (const auto text = text_at_or(volume, "source", text_at(volume, ""));
          text.starts_with('.'))
        mount(text.substr(0, text.find(':')));
}

void add_exposed_services(std::vector<InstallationDraft>& drafts, const Repository& repository) {
  Documents documents;  // cleared whenever the file changes, to save memory
  std::string file;
  for (InstallationDraft& draft : drafts) {
    if (std::exchange(file, draft.declared_place.file) != draft.declared_place.file)
      documents = repository.documents.with_empty_cache();
    draft.installation.exposed = describe_declared_services(draft, documents);
  }
}

}  // namespace

void finish_survey(std::vector<InstallationDraft> drafts, const DeploymentScopes& scopes,
                   Repository& repository, Survey& result) {
  finalize_drafts(drafts, repository, result.unread);
  collect_client_addresses(drafts, scopes, repository, result.external_references);
  for (const FileFacts& facts : repository.facts) {
    result.external_references.service_names.insert(facts.service_names.begin(),
                                                    facts.service_names.end());
    if (facts.is_compose)
      record_compose_mounts(facts.file, repository.documents, result.external_references);
  }
  add_exposed_services(drafts, repository);
  for (InstallationDraft& draft : drafts)
    result.installations.push_back(std::move(draft.installation));
}

std::vector<Link> resolve_links(std::span<const ExposedServices> exposed_services,
                                const ExternalReferences& external_references) {
  AddressResolver linker(external_references);
  for (const ExposedServices& exposed : exposed_services) linker.add(exposed);
  for (const AddressReference& reference : external_references.mentions) linker.add(reference);
  return std::move(linker).links();
}

}  // namespace tempo_admission::discovery
