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

// Adds the document's references of the kinds `receiver_flag`, `service` and `prometheus`.
void add_prometheus_references(const yaml::Value& document, Documents& documents,
                               std::vector<AddressReference>& references);

}  // namespace tempo_admission::discovery
