// Which ports of a container the Services of its scope send clients to. Knows no files.
#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "discovery/scopes.hpp"

namespace tempo_admission::discovery {

class ServicePorts {
 public:
  explicit ServicePorts(const Scopes& scopes);

  // Adds the ports to which these Services lead to `ports`.
  [[nodiscard]] std::vector<Door> of(const Container& container, const Scope& scope,
                                     std::vector<ExposedPort>& ports) const;

  // Whether a file outside of kustomize that is closer to the place defines the same workload.
  [[nodiscard]] bool has_nearer_twin(const Container& container, const Place& place) const;

 private:
  std::map<const Scope*, Nearest<const Service>> services_;
  // The names of the Services whose selector starts with a label.
  std::map<std::pair<const Scope*, std::string>, std::set<std::string>> selecting_;
  Nearest<const Container> unbuilt_;
};

}  // namespace tempo_admission::discovery
