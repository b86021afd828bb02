// Tenants that an update takes from a rule's file and keeps under another key of the ConfigMap: a
// pod can mount any key under any name. Knows nothing of who may do this.
#pragma once

#include <optional>
#include <set>
#include <span>
#include <string_view>

#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/config_map_text.hpp"
#include "policy/tenants/change_control.hpp"

namespace tempo_admission::policy {

// Why tenants may be there.
inline constexpr std::string_view beyond_limits =
    "it could not be read within the policy's textLimits";
inline constexpr std::string_view stored_unknown = "not all stored tenants are known";

struct LostTenants {
  std::set<std::string_view> names;
  std::span<const ConfigMapText> stored;  // the file that had them, in both forms
};

// Looks for them in the new object; nullopt if no key has any. A key of which that is not certain
// counts only if the rule protects tenants. Without that, the key that tempo.yaml now names may
// have them, too: file and path were changed together.
[[nodiscard]] std::optional<WayOfLeaving> find_elsewhere(const ConfigMapUnderRule& config_map,
                                                         const LostTenants& lost);

// The same in words. Empty: the tenant or the key is not known; `doubt` is empty if it is certain.
[[nodiscard]] WayOfLeaving kept_under(std::string_view key, std::string_view tenant,
                                      std::string_view doubt, const TextRule& rule);

}  // namespace tempo_admission::policy
