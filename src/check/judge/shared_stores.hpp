// Finds installations that store their traces in the same location.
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

struct TraceStoreUser {
  const ResolvedInstallation* tempo = nullptr;
  policy::Setup setup;  // with the version filled in
  policy::TraceStore store;

  // Returns a name for the installation, for use in messages.
  [[nodiscard]] std::string name() const;
};

// Returns nullopt if the installation's store is unknown. The result points to `resolved`.
[[nodiscard]] std::optional<TraceStoreUser> resolve_trace_store_user(
    const policy::Policy& policy, const CheckOptions& options,
    const ResolvedInstallation& resolved);

// An index of installations by their store. The installations must outlive it.
class TraceStoreUserIndex {
 public:
  TraceStoreUserIndex(const policy::Policy& policy, const CheckOptions& options,
                      std::span<const ResolvedInstallation> tempos);

  [[nodiscard]] const std::vector<TraceStoreUser>& all() const { return users_; }
  // Returns the installations whose traces `user` may delete too early, because they certainly use
  // the same store and have other retentions. Of several with equal retentions, only one is
  // returned.
  [[nodiscard]] std::vector<const TraceStoreUser*> find_users_losing_traces_to(
      const TraceStoreUser& user) const;

 private:
  bool is_one_cluster_;
  std::vector<TraceStoreUser> users_;  // sorted by the store's address
};

// Returns manifest/shared-storage findings, at most one for each installation.
[[nodiscard]] std::vector<InstallationFinding> find_storage_conflicts(
    const policy::Policy& policy, const CheckOptions& options,
    std::span<const ResolvedInstallation> tempos);

}  // namespace tempo_admission::check
