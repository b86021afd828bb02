// Finds a retention in tempo.yaml that Tempo 2 ignores. Both `check` and `scan` use it.
#pragma once

#include <optional>
#include <string_view>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/setup.hpp"

namespace tempo_admission::check {

// Returns scan/unread-retention if `container` deletes traces earlier than the tempo.yaml `config`
// specifies. `setup` provides the Tempo version and the overrides file.
[[nodiscard]] std::optional<Diagnostic> find_retention_ignored_by_tempo_2(
    const policy::Policy& policy, const policy::Terms& terms, const policy::Setup& setup,
    std::string_view config, const TempoContainer& container);

}  // namespace tempo_admission::check
