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

// Warns if such a rule cannot check the names, because the namespace is not known.
void warn_of_unknown_owner(ConfigMapUnderRule& config_map);

// Returns true if such a rule refuses an entry for this tenant in the ConfigMap, before and after
// the write.
[[nodiscard]] bool is_foreign_entry(const ConfigMapUnderRule& config_map, std::string_view tenant);

}  // namespace tempo_admission::policy
