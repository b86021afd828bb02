// A rule of the policy can list patterns for the names of tenants. A pattern such as "{{ namespace
// }}_*" restricts each team to its own tenants: a ConfigMap in the namespace `shop` may have an
// entry for the tenant `shop_eu`, while an entry for `billing_eu` is "foreign".
#pragma once

#include <optional>
#include <string_view>

#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/review.hpp"

namespace tempo_admission::policy {

// Returns the namespace that replaces {{ namespace }}. The webhook always knows the namespace. An
// offline check of a file may not, and the result is then nullopt.
[[nodiscard]] std::optional<std::string_view> owning_namespace(const Review& review);

// Warns that the tenants' names were not checked, if `config_map.rule` uses {{ namespace }} and the
// namespace is unknown.
void warn_of_unknown_owner(ConfigMapUnderRule& config_map);

// Returns whether the rule forbids this namespace to have an entry for the tenant. The team may
// remove such an entry without confirming a possible loss of traces. This is only for updates: the
// result is false unless the rule selects the ConfigMap both before and after the write.
[[nodiscard]] bool is_foreign_entry(const ConfigMapUnderRule& config_map, std::string_view tenant);

}  // namespace tempo_admission::policy
