// The webhook can refuse a change that makes Tempo lose traces, such as a shorter retention. If the
// loss is intended, the owners of the namespace can confirm it without editing the policy. They add
// an "entry" to the confirmations ConfigMap in their namespace, as the value of any key:
//
//   data:
//     loss-1a2b3c4d: code=change/loses-traces newValue=14d until=2027-01-05
//
// A refusal prints the command that adds the entry. Entries need no quotes, so that this command
// can be pasted even from Helm's log lines.
#pragma once

#include <chrono>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"

namespace tempo_admission::policy {

inline constexpr const char* confirmations_config_map = "tempo-admission-confirmations";

// Returns whether the policy lets owners confirm, and the webhook may read the confirmations
// ConfigMap.
[[nodiscard]] bool owners_may_confirm(const Policy& policy, const Question& question);

// Returns a policy for the request's namespace that also allows the confirmed losses. Returns
// `policy` unchanged if owners may not confirm, or if the confirmations ConfigMap was not fetched.
[[nodiscard]] Policy apply_owner_confirmations(const Policy& policy, const Question& question);

// Checks a confirmations ConfigMap. Returns a diagnostic for each entry that the webhook would
// ignore, such as an entry without a date. An entry that has merely expired is not reported.
[[nodiscard]] Diagnostics find_invalid_confirmations(const kube::Object& config_map,
                                                     std::chrono::sys_seconds now);

// Returns a kubectl command that adds the entries to the confirmations ConfigMap, and keeps the
// existing entries. `namespace_name` is quoted for the shell but not validated, so the caller must
// pass a valid Kubernetes name.
[[nodiscard]] std::string build_confirmation_command(std::string_view namespace_name,
                                                     const std::vector<std::string>& entries);

}  // namespace tempo_admission::policy
