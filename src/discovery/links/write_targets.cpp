#include "discovery/links/write_targets.hpp"

#include <algorithm>
#include <cstddef>
#include <map>
#include <ranges>
#include <string>
#include <utility>
#include <vector>
#include "discovery/links/clusters.hpp"
#include "discovery/text/file_names.hpp"
#include "tempo_admission/discovery/nearest.hpp"
#include "tempo_admission/discovery/neighbours.hpp"

namespace tempo_admission::discovery {
namespace {

using AddressReferences = std::vector<const AddressReference*>;

bool may_share_namespace(const AddressReference& a, const AddressReference& b) {
  const std::string& namespace_a = a.place.namespace_name;
  const std::string& namespace_b = b.place.namespace_name;
  return namespace_a == namespace_b || namespace_a.empty() ||
         (namespace_b.empty() && !a.may_be_outside);
}

bool selects(const AddressReference& service, const AddressReference& server) {
  return may_share_namespace(service, server) &&
         std::ranges::includes(server.labels, service.labels);
}

AddressReferences find_references_closest_to_file(const std::string& file,
                                                  const AddressReferences& references) {
  std::map<std::pair<std::size_t, bool>, AddressReferences> by_closeness;
  for (const AddressReference* reference : references)
    by_closeness[{path_closeness(reference->place.file, file), reference->place.file == file}]
        .push_back(reference);
  return by_closeness.empty() ? AddressReferences() : by_closeness.rbegin()->second;
}

// A Service whose port is unknown (0) matches any port.
bool has_matching_port(const AddressReference& write, const AddressReference& service) {
  return service.port == write.port || service.port == 0;
}

}  // namespace

RemoteWriteTargets::RemoteWriteTargets(const ExternalReferences& external_references)
    : is_one_cluster_(external_references.is_one_cluster) {
  for (const AddressReference& reference : external_references.mentions) {
    if (reference.use == AddressUse::service) services_.emplace(reference.name, &reference);
    if (reference.use == AddressUse::prometheus) servers_.push_back(&reference);
    if (reference.use == AddressUse::receiver_flag && !is_one_cluster_)
      flags_.push_back(&reference);
  }
}

bool RemoteWriteTargets::may_share_network(const AddressReference& write,
                                           const std::string& tempo_file,
                                           const AddressReference& other) const {
  if (!write.is_in_cluster)
    return !other.is_in_cluster && directory_of(other.place.file) == directory_of(tempo_file);
  return other.is_in_cluster && may_share_namespace(write, other) &&
         (is_one_cluster_ || !are_in_different_clusters(tempo_file, other.place.file));
}

bool RemoteWriteTargets::may_receiver_be_enabled(const AddressReference& write,
                                                 const std::string& tempo_file) const {
  return std::ranges::any_of(flags_, [&](const AddressReference* flag) {
    return write.is_in_cluster ? !are_in_different_clusters(tempo_file, flag->place.file)
                               : are_in_nested_directories(tempo_file, flag->place.file);
  });
}

std::vector<ServiceEndpoint> RemoteWriteTargets::find_endpoints(
    const AddressReference& write, const std::string& tempo_file) const {
  AddressReferences services;
  const auto [first, end] = services_.equal_range(write.name);
  for (const auto& [name, service] : std::ranges::subrange(first, end))
    if (may_share_network(write, tempo_file, *service) && has_matching_port(write, *service))
      services.push_back(service);
  std::vector<ServiceEndpoint> endpoints;
  for (const AddressReference* service : find_references_closest_to_file(tempo_file, services)) {
    AddressReferences servers;
    for (const AddressReference* server : servers_)
      if (may_share_network(write, tempo_file, *server) && selects(*service, *server))
        servers.push_back(server);
    if (servers.empty()) return {};
    for (const AddressReference* server :
         find_references_closest_to_file(service->place.file, servers))
      endpoints.push_back({.name = write.name, .is_known = true, .receiver = server->receiver});
  }
  if (may_receiver_be_enabled(write, tempo_file))
    for (ServiceEndpoint& endpoint : endpoints) endpoint.receiver.how_to_enable.clear();
  return endpoints;
}

}  // namespace tempo_admission::discovery
