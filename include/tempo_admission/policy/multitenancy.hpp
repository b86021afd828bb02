// Finds out whether Tempo runs with multitenancy, which keeps the traces of its tenants apart.
// Either a flag or tempo.yaml can turn multitenancy on.
#pragma once

#include <string>
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/setup.hpp"

namespace tempo_admission::policy {

// Multitenancy is on, off or unknown.
struct Multitenancy {
  bool is_on = false;  // This is true only if multitenancy is certainly on.
  // Explains why the setting is unknown. Empty if it is known.
  std::string missing;
};

// Reads the setting from the files and flags in `setup`. `setup.version` must have a value.
[[nodiscard]] Multitenancy multitenancy_of(const Policy& policy, const Setup& setup);

}  // namespace tempo_admission::policy
