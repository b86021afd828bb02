// Finds a misspelt revocation: an entry that a change declares as `inactive`, although it did not
// exist before. The tempo-tenants chart refuses such an upgrade, but under Argo CD it cannot see
// the stored declaration. Its templates/_access_checks.tpl must agree with this file.
#pragma once

#include <chrono>
#include <vector>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/check/comparison.hpp"
#include "tempo_admission/check/resolved_installation.hpp"

namespace tempo_admission::check {

// `pair` has a declaration for the gateway before and after the change, and `base` has all
// declarations from before it. Returns nothing if the change also takes access away, so that a real
// revocation is never held up.
[[nodiscard]] Diagnostics find_empty_revocations(const InstallationPair& pair,
                                                 const std::vector<ResolvedInstallation>& base,
                                                 std::chrono::sys_seconds now);

}  // namespace tempo_admission::check
