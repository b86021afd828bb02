// Findings that the operator has turned off, with a reason. Knows nothing of clocks: the time is
// handed in.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include <string_view>
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/tempo/settings.hpp"

namespace tempo_admission::policy {

// A last day has passed if the time is unknown.
[[nodiscard]] inline bool is_past(std::optional<std::chrono::sys_days> last_day,
                                  std::optional<std::chrono::sys_seconds> now) {
  return last_day && (!now || *now >= *last_day + std::chrono::days(1));
}

struct Suppression {
  std::string code;
  std::vector<std::string> tenants;            // globs; empty: whatever the finding is about
  std::string reason;                          // never empty
  std::optional<std::chrono::sys_days> until;  // the last day on which it holds, in UTC
  std::vector<std::string> namespaces = {};    // globs; empty: all
  std::string new_value = {};  // of a loss of traces, as its finding prints it; empty: any
  // A field or a section, with the places that it has moved to; empty: any.
  std::vector<std::string> paths = {};
  // These three are for a loss of traces too. With an old value, any cut between the two is
  // confirmed.
  std::string old_value = {};
  std::string config_map = {};  // no review of another ConfigMap is confirmed; empty: any
  std::string release = {};     // no review of another release's object is; empty: any

  bool may_lift = false;  // It has a path, and its code rests on the records of Tempo's releases.

  // One with a last day has expired if the time is unknown.
  [[nodiscard]] bool has_expired(std::optional<std::chrono::sys_seconds> now) const;
};

// What a finding is about. A part that is empty is not known, and no suppression that asks for it
// holds.
struct Concern {
  std::string_view tenant = {};
  std::string_view path = {};  // without the tenant
  std::string_view namespace_name = {};
};

// Returns the entry for the policy's suppressions that lifts an error. Without a `path`, it returns
// only the form of such an entry, for a reader who may not learn the path.
[[nodiscard]] std::string suppression_to_lift(std::string_view code,
                                              std::string_view namespace_name,
                                              std::string_view path = {});

// Returns the test for the suppressions that lift errors in this namespace today. Without a
// namespace, it covers all that apply anywhere or at any time, and so must not decide a write.
[[nodiscard]] tempo::IsLifted lifts_among(const std::vector<Suppression>& all,
                                          std::optional<std::string_view> namespace_name = {},
                                          std::optional<std::chrono::sys_seconds> now = {});

// In policy order.
[[nodiscard]] const std::vector<Suppression>& suppressions(const Policy& policy);

// A line for each one that has expired: "suppression of overrides/foreign-org-id expired after
// 2026-12-31 (one Mimir tenant for all)".
[[nodiscard]] std::vector<std::string> expired_suppressions(const Policy& policy,
                                                            std::chrono::sys_seconds now);

}  // namespace tempo_admission::policy
