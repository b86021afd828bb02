// What follows from a rule that keeps each namespace to its own tenants, by {{ namespace }}.
#pragma once

#include <optional>
#include <string_view>

#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/review.hpp"

namespace tempo_admission::policy {

// nullopt for a file or a manifest of which nobody has said where it goes.
[[nodiscard]] std::optional<std::string_view> owning_namespace(const Review& review);

// Warns if such a rule cannot check the names, because the namespace is not known.
void warn_of_unknown_owner(ConfigMapUnderRule& config_map);

// True if such a rule refuses an entry for this tenant in the ConfigMap, before and after the
// write.
[[nodiscard]] bool is_foreign_entry(const ConfigMapUnderRule& config_map, std::string_view tenant);

}  // namespace tempo_admission::policy
