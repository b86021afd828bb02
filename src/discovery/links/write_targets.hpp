// Leads the address of a remote write to the Prometheus that it names.
#pragma once

#include <map>
#include <string>
#include <vector>
#include "tempo_admission/discovery/neighbours.hpp"

namespace tempo_admission::discovery {

// Borrows the surroundings.
class WriteTargets {
 public:
  explicit WriteTargets(const ExternalReferences& external_references);

  // One for each Prometheus behind the nearest Services of that name; none if the files have none.
  // `home` is the file that declares the Tempo.
  [[nodiscard]] std::vector<ServiceEndpoint> find_endpoints(const AddressReference& write,
                                                            const std::string& home) const;

 private:
  [[nodiscard]] bool may_reach(const AddressReference& write, const std::string& home,
                               const AddressReference& other) const;
  [[nodiscard]] bool may_receiver_be_enabled(const AddressReference& write,
                                             const std::string& home) const;

  bool is_one_cluster_;
  std::multimap<std::string, const AddressReference*> services_;  // by name
  std::vector<const AddressReference*> servers_;
  std::vector<const AddressReference*> flags_;
};

}  // namespace tempo_admission::discovery
