// Adds lost settings to a tenant's entry, in such a way that the policy admits the result and no
// trace is deleted earlier than today.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "policy/judge/rules_for_both/lost_settings.hpp"
#include "policy/judge/tenant_rules/binding_limits.hpp"
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::policy {

struct IncompleteEntry {
  const tempo::Tenant& entry;
  std::vector<LostSetting> lost;
  // These are in nanoseconds: the tenant's retention today, and that of an entry which sets none.
  std::optional<std::int64_t> current_retention;
  std::optional<std::int64_t> fallback_retention;
  bool is_refused = false;  // The write is refused, so the tenant still has its current retention.
  bool needs_all_defaults = false;  // The policy refuses an entry that omits one of the defaults.
  // If this is false, the values from the user's files are not compared with the policy's limits,
  // because the outcome would reveal something about them.
  bool may_use_values = false;
};

struct LeftOutSetting {
  std::string path;
  const char* reason;
};

struct CompletedEntry {
  tempo::Tenant entry;  // It has the user's fields and `added`, without credentials.
  std::vector<LostSetting> added;
  std::vector<LeftOutSetting> left_out;
  // The policy limits one of the added values, which could not be compared with that limit.
  bool has_unchecked_value = false;
  // The entry meets every limit, and does not shorten the retention.
  bool is_admissible = true;
};

// A value that breaks a limit is replaced with the nearest bound, even if the user wrote it. The
// result is meaningless if the budget of `limits` runs out.
[[nodiscard]] CompletedEntry complete_entry(const IncompleteEntry& incomplete,
                                            BindingLimits& limits);

}  // namespace tempo_admission::policy
