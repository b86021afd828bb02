// Finds a retention in tempo.yaml that its Tempo 2 does not read, for `check` and for `scan`.
#pragma once

#include <optional>
#include <string_view>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/setup.hpp"

namespace tempo_admission::check {

// Returns scan/unread-retention if `container` deletes traces earlier than `config` says. `setup`
// gives the version and the tenants.
[[nodiscard]] std::optional<Diagnostic> find_unread_retention(const policy::Policy& policy,
                                                              const policy::Terms& terms,
                                                              const policy::Setup& setup,
                                                              std::string_view config,
                                                              const TempoContainer& container);

}  // namespace tempo_admission::check
