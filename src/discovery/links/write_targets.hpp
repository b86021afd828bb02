// Resolves a remote-write address to the Prometheus servers that it points to.
#pragma once

#include <map>
#include <string>
#include <vector>
#include "tempo_admission/discovery/neighbours.hpp"

namespace tempo_admission::discovery {

// Borrows `external_references`, which must outlive this object.
class RemoteWriteTargets {
 public:
  explicit RemoteWriteTargets(const ExternalReferences& external_references);

  // Returns an endpoint for each Prometheus behind the nearest Services that match the address, or
  // an empty list if the files define none. `tempo_file` is the file that declares the Tempo
  // installation.
  [[nodiscard]] std::vector<ServiceEndpoint> find_endpoints(const AddressReference& write,
                                                            const std::string& tempo_file) const;

 private:
  [[nodiscard]] bool may_share_network(const AddressReference& write, const std::string& tempo_file,
                                       const AddressReference& other) const;
  [[nodiscard]] bool may_receiver_be_enabled(const AddressReference& write,
                                             const std::string& tempo_file) const;

  bool is_one_cluster_;
  std::multimap<std::string, const AddressReference*> services_;  // by name
  std::vector<const AddressReference*> servers_;
  std::vector<const AddressReference*> flags_;
};

}  // namespace tempo_admission::discovery
