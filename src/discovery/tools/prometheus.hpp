// Finds each Prometheus in a file, the names that lead to it, and whether it takes remote writes.
// Knows nothing of other files.
#pragma once

#include <string_view>
#include <vector>
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/neighbours.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::discovery {

[[nodiscard]] bool may_concern_prometheus(std::string_view text);

// Adds the uses `receiver_flag`, `service` and `prometheus` of one document.
void add_prometheus_references(const yaml::Value& document, Documents& documents,
                               std::vector<AddressReference>& found);

}  // namespace tempo_admission::discovery
