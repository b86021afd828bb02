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
  // The address names the same server in every cluster, unlike the name of a Service.
  bool is_global = false;
  // This Tempo runs a component that deletes old traces from the store.
  bool is_deleted_from = false;
  // The retentions of all tenants, as text. Two Tempos with equal texts cannot harm each other.
  std::string retentions;
};

// Returns the store of one Tempo. `setup` has that Tempo's files and flags, and its `version` must
// be set. Returns nullopt if the Tempo uses no object store, or if the address or some tenants are
// unknown.
[[nodiscard]] std::optional<Store> store_of(const Policy& policy, const Setup& setup,
                                            std::string_view namespace_name);

// Checks a change after which a Tempo starts to delete from a shared store. Returns what the other
// Tempo on that store loses. Returns nothing if the policy does not check changes for losses.
//
// `pair` holds two different Tempos: `pair.after` is the Tempo being checked, and `pair.before` is
// the other Tempo. Messages call the other Tempo `other_name`.
[[nodiscard]] std::vector<Loss> losses_by_sharing(const Policy& policy, const Change& pair,
                                                  std::string_view other_name);

// Checks two Tempos as they are, with the same parameters as above. Returns the finding
// manifest/shared-storage if the checked Tempo deletes traces that the other Tempo wants to keep.
[[nodiscard]] std::optional<Diagnostic> check_sharing(const Policy& policy, const Change& pair,
                                                      std::string_view other_name);

}  // namespace tempo_admission::policy
