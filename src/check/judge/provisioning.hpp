// Checks that declared tokens cannot be bypassed, and that declared tenants get their limits.
#pragma once

#include <string>
#include <vector>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/resolved_installation.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::check {

struct InstallationFinding {
  Place place;  // with the namespace of its Tempo
  Diagnostic what;
  Place tempo;
};

// Each finding is there once, also if several Tempos share its place.
[[nodiscard]] std::vector<InstallationFinding> check_provisioning(const policy::Policy& policy,
                                                                  const CheckOptions& options,
                                                                  const ResolvedInstallations& all);

// For limits that Tempo mounts with subPath.
[[nodiscard]] Diagnostic sub_path_limits_diagnostic(const std::string& config_map);

// For limits in a namespace without a Tempo.
[[nodiscard]] Diagnostic unread_limits_diagnostic(const std::string& config_map);

}  // namespace tempo_admission::check
