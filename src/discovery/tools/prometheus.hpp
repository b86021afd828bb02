// Finds the Prometheus servers in one file, the names that resolve to them, and whether they accept
// remote writes.
#pragma once

#include <string_view>
#include <vector>
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/neighbours.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::discovery {

[[nodiscard]] bool may_concern_prometheus(std::string_view text);

// Adds a reference for each Prometheus server in the document, each Service that may lead to one,
// and each setting that may enable a remote-write receiver.
void add_prometheus_references(const yaml::Value& document, Documents& documents,
                               std::vector<AddressReference>& references);

}  // namespace tempo_admission::discovery
