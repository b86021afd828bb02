// Chooses the Tempo versions to judge for: the flag, else the rule, else the image where it is
// known, else the label, else the default, else every version that may run. A minor takes its patch
// from the image or the label.
#pragma once

#include <optional>
#include <string_view>

#include "policy/model/model.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/chosen_version.hpp"
#include "tempo_admission/policy/question.hpp"

namespace tempo_admission::policy {

// All that says which Tempo runs, apart from a rule and an object.
struct VersionFacts {
  const TempoSettings& settings;
  const Setup& setup;
  const Terms& terms;
};

// `config_map` need not be present.
[[nodiscard]] ChosenVersion choose_version(const VersionFacts& facts, const TextRule& rule,
                                           const kube::Object& config_map);

// A warning if an update lowers or removes the label that gave the version. Where the policy lists
// the versions that run, the list decides instead.
[[nodiscard]] Diagnostics check_lowered(const TempoSettings& settings, const ChosenVersion& before,
                                        const ChosenVersion& after);

}  // namespace tempo_admission::policy
