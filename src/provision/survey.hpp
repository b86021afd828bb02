// Reads what a planner needs, in the order that makes its plan safe, and calls it. Writes nothing.
#pragma once

#include <chrono>

#include "provision/admin_api.hpp"
#include "provision/cluster.hpp"
#include "provision/plan.hpp"
#include "provision/valueless_keys.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/provision/dependencies.hpp"
#include "tempo_admission/provision/outcome.hpp"
#include "tempo_admission/tempo/declared_objects.hpp"

namespace tempo_admission::provision {

struct Surveyor {
  const Settings& settings;
  const Cluster& cluster;
  const AdminApi& admin;
  std::chrono::sys_seconds now;
  ValuelessKeys valueless;

  // The error is a problem that leaves nothing to plan. A problem with one object is in the plan.
  [[nodiscard]] Result<Changes, Problem> everything(const tempo::DeclaredObjects& declared) const;
  // Plans the gateway's password file alone, so that no token's Secret can hold up a revocation.
  [[nodiscard]] Result<Changes, Problem> password_file(
      const tempo::DeclaredObjects& declared) const;
  // For a declaration with an error, or without its limits: plans only the end of what is inactive
  // or has expired.
  [[nodiscard]] Result<Changes, Problem> revocations(tempo::DeclaredObjects written) const;
  // For a declaration whose only errors are the policy's: plans the same, and at the gateway also
  // the end of all that it has removed.
  [[nodiscard]] Result<Changes, Problem> restrictions(
      const tempo::DeclaredObjects& forbidden) const;
};

}  // namespace tempo_admission::provision
