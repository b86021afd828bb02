// Finds Grafana's data sources, collectors' exporters, the rings of Loki and Mimir, and Prometheus,
// wherever a file has them. Knows nothing of other files.
#pragma once

#include <string>
#include <vector>
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/neighbours.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::discovery {

[[nodiscard]] std::vector<AddressReference> find_addresses(const std::string& file,
                                                           Documents& documents);

// `namespace_name` is that of whoever uses the address.
[[nodiscard]] AddressReference parse_address(AddressUse use, const yaml::Value& address,
                                             std::string namespace_name,
                                             const Documents& documents);

// Where the object is, or where it deploys to; empty if it does not say.
[[nodiscard]] std::string target_namespace(const yaml::Value& object);

// The members that a configuration joins without a cluster label; null if there are none.
[[nodiscard]] const yaml::Value* find_unlabelled_ring(const yaml::Value& config);

}  // namespace tempo_admission::discovery
