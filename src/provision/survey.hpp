// Reads the current state in the order that the planners require, and calls the right planner.
// Nothing here writes to a server.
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

struct ChangePlanner {
  const Settings& settings;
  const Cluster& cluster;
  const AdminApi& admin;
  std::chrono::sys_seconds now;
  ValuelessKeys valueless_keys;

  // Plans all changes that the declared tenants need. Returns an error only if nothing can be
  // planned. Problems with single objects are part of the plan.
  [[nodiscard]] Result<Changes, Problem> plan_everything(
      const tempo::DeclaredObjects& declared) const;
  // Plans only the gateway's password file, so that an unreadable token Secret cannot delay a
  // revocation.
  [[nodiscard]] Result<Changes, Problem> plan_password_file(
      const tempo::DeclaredObjects& declared) const;
  // Plans only the revocation of inactive and expired tokens. This is used if the declared tenants
  // have an error, or if the ConfigMap with their overrides is not stored yet.
  [[nodiscard]] Result<Changes, Problem> plan_revocations(tempo::DeclaredObjects raw_objects) const;
  // Like plan_revocations(), but also revokes removed tokens, and at the gateway any other access
  // that was removed. This is used if the declaration is valid, but the policy forbids it.
  [[nodiscard]] Result<Changes, Problem> plan_access_reductions(
      const tempo::DeclaredObjects& forbidden) const;
};

}  // namespace tempo_admission::provision
