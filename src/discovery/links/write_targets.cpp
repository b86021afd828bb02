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
  const std::string& one = a.place.namespace_name;
  const std::string& other = b.place.namespace_name;
  return one == other || one.empty() || (other.empty() && !a.may_be_outside);
}

bool selects(const AddressReference& service, const AddressReference& server) {
  return may_share_namespace(service, server) &&
         std::ranges::includes(server.labels, service.labels);
}

AddressReferences nearest_to(const std::string& file, const AddressReferences& all) {
  std::map<std::pair<std::size_t, bool>, AddressReferences> by_closeness;
  for (const AddressReference* one : all)
    by_closeness[{path_closeness(one->place.file, file), one->place.file == file}].push_back(one);
  return by_closeness.empty() ? AddressReferences() : by_closeness.rbegin()->second;
}

// The port of a Service is 0 if it is not known.
bool has_port_of(const AddressReference& write, const AddressReference& service) {
  return service.port == write.port || service.port == 0;
}

}  // namespace

WriteTargets::WriteTargets(const ExternalReferences& external_references)
    : is_one_cluster_(external_references.is_one_cluster) {
  for (const AddressReference& one : external_references.mentions) {
    if (one.use == AddressUse::service) services_.emplace(one.name, &one);
    if (one.use == AddressUse::prometheus) servers_.push_back(&one);
    if (one.use == AddressUse::receiver_flag && !is_one_cluster_) flags_.push_back(&one);
  }
}

bool WriteTargets::may_reach(const AddressReference& write, const std::string& home,
                             const AddressReference& other) const {
  if (!write.is_in_cluster)
    return !other.is_in_cluster && directory_of(other.place.file) == directory_of(home);
  return other.is_in_cluster && may_share_namespace(write, other) &&
         (is_one_cluster_ || !are_in_different_clusters(home, other.place.file));
}

bool WriteTargets::may_receiver_be_enabled(const AddressReference& write,
                                           const std::string& home) const {
  return std::ranges::any_of(flags_, [&](const AddressReference* flag) {
    return write.is_in_cluster ? !are_in_different_clusters(home, flag->place.file)
                               : are_in_nested_directories(home, flag->place.file);
  });
}

std::vector<ServiceEndpoint> WriteTargets::find_endpoints(const AddressReference& write,
                                                          const std::string& home) const {
  AddressReferences services;
  const auto [first, end] = services_.equal_range(write.name);
  for (const auto& [name, service] : std::ranges::subrange(first, end))
    if (may_reach(write, home, *service) && has_port_of(write, *service))
      services.push_back(service);
  std::vector<ServiceEndpoint> endpoints;
  for (const AddressReference* service : nearest_to(home, services)) {
    AddressReferences servers;
    for (const AddressReference* server : servers_)
      if (may_reach(write, home, *server) && selects(*service, *server)) servers.push_back(server);
    if (servers.empty()) return {};
    for (const AddressReference* server : nearest_to(service->place.file, servers))
      endpoints.push_back({.name = write.name, .is_known = true, .receiver = server->receiver});
  }
  if (may_receiver_be_enabled(write, home))
    for (ServiceEndpoint& endpoint : endpoints) endpoint.receiver.how_to_enable.clear();
  return endpoints;
}

}  // namespace tempo_admission::discovery
