// Handles loose files: Tempo's files that are not yet inside a ConfigMap or Secret.
#pragma once

#include <string_view>
#include "check/input/creation.hpp"
#include "check/input/subject.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/text_format.hpp"

namespace tempo_admission::check {

// The ConfigMap key that findings show for a tempo.yaml that is not inside a ConfigMap.
inline constexpr std::string_view config_key = "tempo.yaml";

// Pairs a standalone file with the ConfigMap key that it would be stored under. For overrides and
// declared tenants, the key comes from the policy's first rule for that format.
[[nodiscard]] LooseFile make_loose_file(const policy::Policy& policy, policy::TextFormat format,
                                        std::string_view text);

// Returns a request that creates a ConfigMap holding `text`, so that the rules for ConfigMaps can
// check a standalone file. `subject.asked` must hold a `LooseFile`.
[[nodiscard]] Creation build_placeholder_config_map(const Subject& subject, std::string_view text);

}  // namespace tempo_admission::check
