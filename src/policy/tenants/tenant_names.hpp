// Checks the names and the number of tenants against the policy.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string_view>
#include <vector>

#include "policy/model/text_rule.hpp"
#include "tempo_admission/base/diagnostic.hpp"

namespace tempo_admission::policy {

struct TenantName {
  std::string_view name;
  Position position;
};

// Passes each problem with a name, or with the set of tenants, to `note` until it returns false.
// Without a namespace, {{ namespace }} matches anything.
void check_names(const TextRule& rule, std::optional<std::string_view> namespace_name,
                 const std::vector<TenantName>& tenants,
                 const std::function<bool(const Diagnostic&)>& note);

// The globs of `allow` for a file in this namespace.
[[nodiscard]] Globs allowed_names(const TenantNameRules& rules,
                                  std::optional<std::string_view> namespace_name);

// The most that check_names() may take, in steps of an Effort.
[[nodiscard]] std::uint64_t steps_for_names(const TextRule& rule,
                                            std::optional<std::string_view> namespace_name,
                                            const std::vector<TenantName>& tenants);

}  // namespace tempo_admission::policy
