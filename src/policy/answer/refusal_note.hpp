// What a refused update of a ConfigMap means for the rest of its release.
#pragma once

#include <string>

#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"

namespace tempo_admission::policy {

// Further lines for the denial, each after a line break; empty if there is nothing to add.
[[nodiscard]] std::string refusal_note(const Policy& policy, const Question& question,
                                       const Decision& decision);

}  // namespace tempo_admission::policy
