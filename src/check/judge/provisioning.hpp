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
  Place place;  // where to report it, with the installation's namespace
  Diagnostic what;
  // The location of the installation that the finding is about.
  Place tempo;
};

// Checks the tokens and limits of all installations. A finding is returned only once, even if
// several installations share its location.
[[nodiscard]] std::vector<InstallationFinding> check_provisioning(
    const policy::Policy& policy, const CheckOptions& options,
    const ResolvedInstallations& installations);

// Returns the diagnostic for an overrides file that is mounted with subPath, and so never reloaded.
[[nodiscard]] Diagnostic overrides_mounted_with_sub_path_diagnostic(const std::string& config_map);

// Returns the diagnostic for an overrides ConfigMap that no Tempo in its namespace reads.
[[nodiscard]] Diagnostic unused_overrides_config_map_diagnostic(const std::string& config_map);

}  // namespace tempo_admission::check
