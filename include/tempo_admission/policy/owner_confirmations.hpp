// The owners of a namespace can confirm an intended loss of traces in a ConfigMap there. Each value
// is one entry, in words such as "code=change/loses-traces newValue=14d until=2027-01-05". It has
// no quotes, so that a command with it can be pasted from Helm's log lines.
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

// Returns whether the policy lets owners confirm, and the webhook may read their ConfigMap.
[[nodiscard]] bool owners_may_confirm(const Policy& policy, const Question& question);

// Returns the policy for the request's namespace, with the valid entries of the fetched ConfigMap
// among its suppressions. A failed read confirms nothing.
[[nodiscard]] Policy with_owner_confirmations(const Policy& policy, const Question& question);

// Returns a finding for each entry of that ConfigMap that is ignored, unless it has only expired.
[[nodiscard]] Diagnostics faults_of_confirmations(const kube::Object& config_map,
                                                  std::chrono::sys_seconds now);

// Returns a shell command that adds the entries and keeps all others. The name must be a
// namespace's.
[[nodiscard]] std::string command_to_confirm(std::string_view namespace_name,
                                             const std::vector<std::string>& entries);

}  // namespace tempo_admission::policy
