// Finds the installations that keep their traces in one place.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "check/judge/provisioning.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/resolved_installation.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/policy/shared_storage.hpp"

namespace tempo_admission::check {

struct StoreUser {
  const ResolvedInstallation* tempo = nullptr;
  policy::Setup setup;  // with its version
  policy::Store store;

  // For messages.
  [[nodiscard]] std::string name() const;
};

// Borrows the installation. nullopt if its store is not known.
[[nodiscard]] std::optional<StoreUser> resolve_store_user(const policy::Policy& policy,
                                                          const CheckOptions& options,
                                                          const ResolvedInstallation& one);

// Borrows the installations.
class StoreUsers {
 public:
  StoreUsers(const policy::Policy& policy, const CheckOptions& options,
             std::span<const ResolvedInstallation> tempos);

  [[nodiscard]] const std::vector<StoreUser>& all() const { return users_; }
  // Those whose traces `one` may delete early: they certainly have its store, and other retentions.
  // One stands for all with the same retentions.
  [[nodiscard]] std::vector<const StoreUser*> users_endangered_by(const StoreUser& one) const;

 private:
  bool is_one_cluster_;
  std::vector<StoreUser> users_;  // by address
};

// manifest/shared-storage, at most once for each installation.
[[nodiscard]] std::vector<InstallationFinding> check_shared_storage(
    const policy::Policy& policy, const CheckOptions& options,
    std::span<const ResolvedInstallation> tempos);

}  // namespace tempo_admission::check
