// Tempo's files where no object holds them yet.
#pragma once

#include <string_view>
#include "check/input/creation.hpp"
#include "check/input/subject.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/text_format.hpp"

namespace tempo_admission::check {

// The key that the findings of a tempo.yaml name if it is in no object.
inline constexpr std::string_view config_key = "tempo.yaml";

// Tenants get the key of the policy's first rule for them.
[[nodiscard]] LooseFile make_loose_file(const policy::Policy& policy, policy::TextFormat format,
                                        std::string_view text);

// The ConfigMap that would hold the subject, which is a loose file, if it had this text.
[[nodiscard]] Creation build_placeholder_config_map(const Subject& subject, std::string_view text);

}  // namespace tempo_admission::check
