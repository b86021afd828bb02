// Finds network addresses anywhere in one file: Grafana data sources, collector exporters, the
// memberlist rings of Loki and Mimir, and Prometheus servers.
#pragma once

#include <string>
#include <vector>
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/neighbours.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::discovery {

[[nodiscard]] std::vector<AddressReference> find_addresses(const std::string& file,
                                                           Documents& documents);

// Parses a URL or host into a reference. `namespace_name` is the client's namespace, which applies
// unless the host specifies one.
[[nodiscard]] AddressReference parse_address(AddressUse use, const yaml::Value& address,
                                             std::string namespace_name,
                                             const Documents& documents);

// Returns the namespace that the object deploys to, or else its own namespace. Returns an empty
// string if it specifies neither.
[[nodiscard]] std::string target_namespace(const yaml::Value& object);

// Returns the first of a configuration's `memberlist.join_members`. Returns null if there are none,
// or if the ring has a cluster label.
[[nodiscard]] const yaml::Value* find_join_member_without_cluster_label(const yaml::Value& config);

}  // namespace tempo_admission::discovery
