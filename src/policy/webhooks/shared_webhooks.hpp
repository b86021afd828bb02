// Lets the rules of many teams share one webhook. The API server tests every write in the cluster
// against every webhook, and kubectl cannot apply a configuration with hundreds of them.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <vector>

#include "policy/webhooks/selection.hpp"

namespace tempo_admission::policy {

// Rules share a webhook only if at least this many are similar. Separate webhooks are otherwise
// better, because a refusal shows the user the webhook's name, which identifies the rule.
inline constexpr std::size_t min_sharing_rules = 5;

// Merges similar selections, so that their rules can share a webhook. Selections are similar if
// they differ in only one list: the namespaces, the names, or the values of one label. Only that
// list is merged, so the union selects no extra objects.
//
// The result maps the name of a rule's own webhook to the union that replaces it. A rule that keeps
// its own webhook has no entry.
[[nodiscard]] std::map<std::string, Selection> shared_selections(std::vector<Selection> selections);

}  // namespace tempo_admission::policy
