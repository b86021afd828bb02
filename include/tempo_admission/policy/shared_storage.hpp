// Two Tempos may share one bucket. Each applies its own retention to all traces there, whoever
// wrote them (see retainTenant in Tempo's tempodb/retention.go). A Tempo that keeps 7 days thus
// deletes the traces of a Tempo that keeps 30. These functions find such pairs.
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

// A Store says where one Tempo keeps its traces, and for how long.
struct Store {
  // Two Tempos with the same bucket and prefix have equal addresses, however they spell them. The
  // address is only compared, and never shown.
  std::string address;
  // True if the address means the same server in every cluster. False for the name of a Service.
  bool is_global = false;
  // True if this Tempo runs a component that deletes old traces from the store.
  bool deletes_old_traces = false;
  // The retentions of all tenants, as text. Two Tempos with equal texts cannot harm each other.
  std::string retentions;
};

// Returns the store of one Tempo. `setup` has that Tempo's files and flags, and its `version` must
// be set. Returns nullopt if the Tempo uses no object store, or if the address or some tenants are
// unknown.
[[nodiscard]] std::optional<Store> find_trace_store(const Policy& policy, const Setup& setup,
                                                    std::string_view namespace_name);

// Compares two Tempos on one store. Returns a finding if the checked Tempo deletes traces that the
// other Tempo wants to keep.
//
// The type Change serves only as a pair here: `pair.after` is the checked Tempo, and `pair.before`
// is the other Tempo. Messages call the other Tempo `other_name`.
[[nodiscard]] std::optional<Diagnostic> check_shared_storage(const Policy& policy,
                                                             const Change& pair,
                                                             std::string_view other_name);

// Makes the same comparison, but returns each loss in a form that a user can confirm as intended.
// Call this if the checked Tempo is about to start deleting from the store. Returns nothing if the
// policy turns off the check for lost traces.
[[nodiscard]] std::vector<Loss> find_shared_storage_losses(const Policy& policy, const Change& pair,
                                                           std::string_view other_name);

}  // namespace tempo_admission::policy
