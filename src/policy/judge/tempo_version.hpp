// Chooses the Tempo versions to judge for: the flag, else the rule, else the image where it is
// known, else the label, else the default, else every version that may run. A minor takes its patch
// from the image or the label.
#pragma once

#include <optional>
#include <string_view>

#include "policy/model/model.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/chosen_version.hpp"

namespace tempo_admission::policy {

[[nodiscard]] ChosenVersion choose_version(const TempoSettings& settings, const TextRule& rule,
                                           const kube::Object& config_map);
// The same for a file that would be in a ConfigMap with this version label.
[[nodiscard]] ChosenVersion choose_version(const TempoSettings& settings, const TextRule& rule,
                                           std::optional<std::string_view> label);

// A warning if an update lowers or removes the label that gave the version. Where the policy lists
// the versions that run, the list decides instead.
[[nodiscard]] Diagnostics check_lowered(const TempoSettings& settings, const ChosenVersion& before,
                                        const ChosenVersion& after);

}  // namespace tempo_admission::policy
