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
  // If the setting is unknown, this text says why. Otherwise it is empty.
  std::string missing;
};

// Reads the setting from `setup`, which holds the files, flags and version of one Tempo.
// `setup.version` must have a value.
[[nodiscard]] Multitenancy multitenancy_of(const Policy& policy, const Setup& setup);

}  // namespace tempo_admission::policy
