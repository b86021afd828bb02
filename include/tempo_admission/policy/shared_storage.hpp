// Two Tempo installations may share one bucket. Each applies its retention to all traces there,
// whichever wrote them (see retainTenant in Tempo's tempodb/retention.go). An installation that
// keeps 7 days thus deletes the traces of one that keeps 30. These functions find such pairs.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/policy/loss.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/setup.hpp"

namespace tempo_admission::policy {

// Describes where one Tempo installation keeps its traces, and for how long.
struct TraceStore {
  // Identifies the bucket and prefix in normalized form, so that different spellings are equal. The
  // address is only compared, and never shown.
  std::string address;
  // True if the address means the same server in every cluster. False if the host is the name of a
  // Kubernetes Service.
  bool is_global = false;
  // True if the installation runs a component that deletes old traces from the store.
  bool deletes_old_traces = false;
  // The retentions of all tenants, serialized. Two installations with equal strings cannot delete
  // each other's traces early.
  std::string retentions;
};

// Returns the store of the installation that `setup` describes. `setup.version` must be set.
// Returns nullopt if the installation uses no object store, or if the address or some tenants are
// unknown.
[[nodiscard]] std::optional<TraceStore> find_trace_store(const Policy& policy, const Setup& setup,
                                                         std::string_view namespace_name);

// Compares two installations that share a store. Returns a finding if the checked installation
// deletes traces that the other is configured to keep.
//
// The type Change serves only as a pair here: `pair.after` is the checked installation, and
// `pair.before` is the other one, which messages call `other_name`.
[[nodiscard]] std::optional<Diagnostic> check_shared_storage(const Policy& policy,
                                                             const Change& pair,
                                                             std::string_view other_name);

// Like check_shared_storage(), finds traces that one installation deletes and the other should
// keep. Returns each as a `Loss`, which a user can confirm as intended. Call this if the checked
// installation is about to start deleting from the store. Returns nothing if the policy turns off
// the check for lost traces.
[[nodiscard]] std::vector<Loss> find_shared_storage_losses(const Policy& policy, const Change& pair,
                                                           std::string_view other_name);

}  // namespace tempo_admission::policy
