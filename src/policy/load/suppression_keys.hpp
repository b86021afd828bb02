// Finds the keys of a suppression that no finding with its code can match.
#pragma once

#include "policy/policy_reader.hpp"
#include "tempo_admission/policy/suppression.hpp"

namespace tempo_admission::policy {

[[nodiscard]] bool has_idle_key(const Suppression& one);
void warn_of_idle_keys(const Section& section, const Suppression& one);

}  // namespace tempo_admission::policy
