// Example values for the keys of a policy, which hints show when a policy fails to load.
#pragma once

#include <string_view>

namespace tempo_admission::policy {

// Returns an example line of YAML for the policy key at `path`, or "" if there is none. For
// "tenants[0].limits" or "tenants[0].limits[2]", that is "limits: [{path: ..., max: 50MB}]".
[[nodiscard]] std::string_view example_for(std::string_view path);

// Returns whether the items of the list at this path are mappings.
[[nodiscard]] bool is_list_of_mappings(std::string_view path);

// Returns advice on how to replace a key from a Kyverno or Gatekeeper policy, or "" for any other
// key.
[[nodiscard]] std::string_view advice_for_foreign_key(std::string_view key);

// Returns "limits" for "tenants[0].limits[2]".
[[nodiscard]] std::string_view last_key_of(std::string_view path);

}  // namespace tempo_admission::policy
