// Reads from a Tempo's files and flags what keeps its traces.
#pragma once

#include <string_view>
#include "policy/change/keeping.hpp"
#include "policy/change/settings.hpp"
#include "tempo_admission/tempo/overrides.hpp"

namespace tempo_admission::policy {

// An overrides file, as it was read.
struct ReadTenants {
  const tempo::OverridesJudgement* tenants = nullptr;  // null: there is none at hand
  // Its name, if only the path in tempo.yaml can say whether Tempo reads it; else empty.
  std::string_view key = {};
};

// The result borrows from the tenants and from the setup.
[[nodiscard]] Keeping read_keeping(const Settings& settings, const ReadTenants& file);

}  // namespace tempo_admission::policy
