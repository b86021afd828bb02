// Which installations an address names, and which rings may meet.
#include "tempo_admission/discovery/links.hpp"

#include <algorithm>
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

// Those around the key in the order, so that the work does not grow with the repository.
template <class Item>
auto around(const std::multimap<std::string, Item>& all, const std::string& key) {
  constexpr int neighbours = 32;  // on each side
  const auto at = all.lower_bound(key);
  return std::ranges::subrange(std::ranges::prev(at, neighbours, all.begin()),
                               std::ranges::next(at, neighbours, all.end()));
}

bool names_service(const AddressReference& reference, const ServiceEndpoint& endpoint) {
  const std::string& space = reference.place.namespace_name;
  return endpoint.name == reference.name && endpoint.kind != ServiceEndpoint::Kind::compose &&
         (space == endpoint.namespace_name || space.empty() ||
          (endpoint.namespace_name.empty() && !reference.may_be_outside));
}

bool is_in_project(const AddressReference& reference, const ServiceEndpoint& endpoint,
                   const std::set<std::string>& projects) {
  return endpoint.name == reference.name && endpoint.kind == ServiceEndpoint::Kind::compose &&
         projects.contains(std::string(directory_of(endpoint.place.file)));
}

class Linker {
 public:
  explicit Linker(const ExternalReferences& external_references)
      : external_references_(external_references), write_targets_(external_references) {}

  // The exposed Services must outlive this.
  void add(const ExposedServices& exposed) {
    for (const AddressReference& own : exposed.addresses) {
      Link link{.reference = own, .endpoints = exposed.endpoints};
      std::erase_if(link.endpoints, [&](const ServiceEndpoint& endpoint) {
        return !names_service(own, endpoint) || !endpoint.suggested_service.empty();
      });
      if (own.use == AddressUse::remote_write) {
        link.endpoints = write_targets_.find_endpoints(own, exposed.place.file);
        for (ServiceEndpoint& endpoint : link.endpoints) endpoint.place = exposed.place;
      }
      if (own.use == AddressUse::ring)
        rings_.emplace(exposed.place.file,
                       Ring{.reference = own,
                            .name = name_of_place(exposed.is_output ? exposed.place : own.place),
                            .tempo = exposed.place});
      else if (!link.endpoints.empty())
        links_.push_back(std::move(link));
    }
    for (const ServiceEndpoint& endpoint : exposed.endpoints)
      if (endpoint.suggested_service.empty() ||
          !external_references_.service_names.contains(endpoint.name))
        endpoints_.emplace(endpoint.name + ' ' + endpoint.place.file, &endpoint);
  }

  // The nearest endpoints count. A file that Compose mounts reaches only the services of that
  // project.
  void add(const AddressReference& reference) {
    const std::string& file = reference.place.file;
    const auto projects = reference.is_in_cluster ? std::set<std::string>() : projects_of(file);
    if (reference.use == AddressUse::ring && projects.empty())
      rings_.emplace(file, Ring{.reference = reference, .name = name_of_place(reference.place)});
    has_ring_flag_ |= reference.use == AddressUse::ring_flag;
    if (reference.use >= AddressUse::ring) return;
    std::map<std::tuple<bool, std::size_t, bool, bool>, std::vector<ServiceEndpoint>> by_closeness;
    for (const auto& [key, endpoint] : around(endpoints_, reference.name + ' ' + file)) {
      const std::string& home = endpoint->place.file;
      if (projects.empty() ? names_service(reference, *endpoint) && !are_apart(file, home)
                           : is_in_project(reference, *endpoint, projects))
        by_closeness[{endpoint->suggested_service.empty(), path_closeness(home, file), home == file,
                      endpoint->is_known}]
            .push_back(*endpoint);
    }
    if (!by_closeness.empty()) links_.push_back({reference, by_closeness.rbegin()->second});
  }

  // Tempos that join the same name are one ring, or the same one in several clusters.
  std::vector<Link> links() && {
    for (const auto& [file, ring] : rings_) {
      if (has_ring_flag_ || !ring.tempo) continue;
      for (const auto& [home, other] : around(rings_, file)) {
        if (are_apart(file, home) || (other.tempo && !is_second(ring, other))) continue;
        links_.push_back(
            {ring.reference, {{.name = other.name, .place = *ring.tempo, .is_known = true}}});
        break;
      }
    }
    return std::move(links_);
  }

 private:
  struct Ring {
    AddressReference reference;
    std::string name;                 // where the user finds it
    std::optional<Place> tempo = {};  // nullopt: it is Loki's or Mimir's
  };

  [[nodiscard]] std::string name_of_place(const Place& place) const {
    return external_references_.is_one_cluster ? place.file : place.text();
  }

  [[nodiscard]] bool are_apart(std::string_view file, std::string_view other) const {
    return !external_references_.is_one_cluster && are_in_different_clusters(file, other);
  }

  [[nodiscard]] bool is_second(const Ring& a, const Ring& b) const {
    const auto& [one, other] = std::tie(a.tempo->namespace_name, b.tempo->namespace_name);
    if (a.reference.name != b.reference.name) return true;
    if (one == other || one.empty() || other.empty()) return false;
    return external_references_.is_one_cluster ||
           are_in_nested_directories(a.tempo->file, b.tempo->file);
  }

  // The directories of the Compose files that mount the file.
  [[nodiscard]] std::set<std::string> projects_of(std::string_view file) const {
    const auto& mounted = external_references_.mounted;
    for (; !file.empty(); file = parent_of(file))
      if (const auto found = mounted.find(normalize_path(file)); found != mounted.end())
        return found->second;
    return {};
  }

  const ExternalReferences& external_references_;
  WriteTargets write_targets_;
  std::multimap<std::string, const ServiceEndpoint*> endpoints_;  // by "NAME FILE"
  std::multimap<std::string, Ring> rings_;                        // by file
  bool has_ring_flag_ = false;
  std::vector<Link> links_;
};

void add_project(const std::string& file, Documents& documents,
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

void add_exposed_services(std::vector<InstallationDraft>& found, const Repository& repository) {
  Documents documents;  // forgotten after the installations of each file
  std::string file;
  for (InstallationDraft& one : found) {
    if (std::exchange(file, one.declared.file) != one.declared.file)
      documents = repository.documents.with_empty_cache();
    one.installation.exposed = describe_declared_services(one, documents);
  }
}

}  // namespace

void finish_survey(std::vector<InstallationDraft> found, const Scopes& scopes,
                   Repository& repository, Survey& result) {
  finalize_drafts(found, repository, result.unread);
  std::set<std::string> replaced;  // files with a text for which an overlay has another
  scopes.for_each(&Declarations::config_objects, [&](const ConfigObject& store, const Scope&) {
    for (const Entry& entry : store.entries)
      if (entry.is_replaced) replaced.insert({entry.place.file, repository.source_of(entry)});
  });
  for (const FileFacts& facts : repository.facts) {
    result.external_references.service_names.insert(facts.service_names.begin(),
                                                    facts.service_names.end());
    if (facts.is_compose) add_project(facts.file, repository.documents, result.external_references);
    if (!replaced.contains(facts.file))
      std::ranges::copy(facts.references, std::back_inserter(result.external_references.mentions));
  }
  add_exposed_services(found, repository);
  for (InstallationDraft& one : found) result.installations.push_back(std::move(one.installation));
}

std::vector<Link> resolve_links(std::span<const ExposedServices> exposed_services,
                                const ExternalReferences& external_references) {
  Linker linker(external_references);
  for (const ExposedServices& exposed : exposed_services) linker.add(exposed);
  for (const AddressReference& reference : external_references.mentions) linker.add(reference);
  return std::move(linker).links();
}

}  // namespace tempo_admission::discovery
