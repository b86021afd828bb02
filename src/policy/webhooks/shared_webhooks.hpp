// Lets the rules of many teams share one webhook. The API server tests every write in the cluster
// against every webhook, and kubectl cannot apply a configuration with hundreds of them.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <vector>

#include "policy/webhooks/selection.hpp"

namespace tempo_admission::policy {

// Sharing starts at this many similar rules. Below it, each rule keeps its own webhook, whose name
// shows in a refusal.
inline constexpr std::size_t min_sharing_rules = 5;

// Unites the selections (the objects that each rule applies to) that differ in one list alone:
// their namespaces, their names, or the values of one label. A union selects exactly what its
// members do. Returns a map from each member's own webhook name to its union.
[[nodiscard]] std::map<std::string, Selection> shared_selections(std::vector<Selection> selections);

}  // namespace tempo_admission::policy
