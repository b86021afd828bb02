// Lets the rules of many teams share one webhook. The API server tests every write in the cluster
// against every webhook, and kubectl cannot apply a configuration with hundreds of them.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <vector>

#include "policy/webhooks/selection.hpp"

namespace tempo_admission::policy {

// Fewer rules keep webhooks of their own, whose names say in a refusal which rule it was.
inline constexpr std::size_t min_sharing_rules = 5;

// Unites the selections that differ in one list alone: their namespaces, their names, or the values
// of one label. Such a union selects exactly what its members do, so it widens no outage.
// Returns the union of each member, by the name of the webhook that the member would have had.
[[nodiscard]] std::map<std::string, Selection> shared_selections(std::vector<Selection> selections);

}  // namespace tempo_admission::policy
