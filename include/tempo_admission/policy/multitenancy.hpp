// This header tells from a Tempo's flags and its tempo.yaml whether it keeps its tenants apart.
#pragma once

#include <string>
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/setup.hpp"

namespace tempo_admission::policy {

struct Multitenancy {
  bool is_on = false;   // This is true only if multitenancy is certainly on.
  std::string missing;  // This says why the setting is not known, and is empty if it is known.
};

// The caller must set `setup.version`. The function has no side effects.
[[nodiscard]] Multitenancy multitenancy_of(const Policy& policy, const Setup& setup);

}  // namespace tempo_admission::policy
