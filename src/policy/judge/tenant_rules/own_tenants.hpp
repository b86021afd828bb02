// Serves the rules that keep each namespace to its own tenants, by {{ namespace }} in the allowed
// names.
#pragma once

#include <optional>
#include <string_view>

#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/review.hpp"

namespace tempo_admission::policy {

// Returns the object's namespace, or nullopt if nobody has said where a file or a manifest goes.
[[nodiscard]] std::optional<std::string_view> owning_namespace(const Review& review);

// Warns if the rule's allowed names contain {{ namespace }}, and the namespace is not known.
void warn_of_unknown_owner(ConfigMapUnderRule& config_map);

// Returns whether the rule allows names by namespace, and refuses this tenant in the ConfigMap's
// namespace. It is false unless the rule selects both the stored and the new ConfigMap.
[[nodiscard]] bool is_foreign_entry(const ConfigMapUnderRule& config_map, std::string_view tenant);

}  // namespace tempo_admission::policy
