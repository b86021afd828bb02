// What a policy says about a tempo.yaml that is in no ConfigMap, so that no rule selects it: a file
// of its own, or a part of Helm values.
#pragma once

#include <chrono>
#include <optional>
#include <string_view>
#include <vector>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/policy/chosen_version.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/suppression.hpp"

namespace tempo_admission::policy {

// Returns what each rule for tempo.yaml would choose for a ConfigMap with this version label,
// whatever its selector; without such a rule, what the policy's `tempo` section chooses.
[[nodiscard]] std::vector<ChosenVersion> config_versions(const Policy& policy,
                                                         std::optional<std::string_view> label);

// True if the policy says that Tempo runs with -config.expand-env.
[[nodiscard]] bool expands_env(const Policy& policy);

// Gives the finding the policy's severity. Returns the suppression that turns it off, which lives
// as long as the policy, or nullptr.
[[nodiscard]] const Suppression* weigh(const Policy& policy, Diagnostic& finding,
                                       std::chrono::sys_seconds now);

}  // namespace tempo_admission::policy
