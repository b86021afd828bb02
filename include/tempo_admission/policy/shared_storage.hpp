// These functions check two Tempos that share one bucket. Each applies its own retention to all
// blocks there, whoever wrote them. Source: retainTenant in tempodb/retention.go of Tempo.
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

struct Store {
  // All spellings of one bucket and prefix give one address. It is never shown.
  std::string address;
  bool is_global = false;        // The address means the same in every cluster.
  bool is_deleted_from = false;  // This Tempo deletes old traces from the store.
  std::string retentions;        // This is equal for two Tempos only if their retentions are.
};

// Returns where this Tempo keeps its traces. Returns nullopt unless that is an object store, and
// its address and all tenants are known. The caller must set `setup.version`.
[[nodiscard]] std::optional<Store> store_of(const Policy& policy, const Setup& setup,
                                            std::string_view namespace_name);

// These two functions compare two Tempos on one store: `pair.after` is the one being checked, and
// `pair.before` is the other one, called `other_name`. Both report traces that the other one wants
// to keep and the checked one deletes. The first reports them as losses of a change, and the second
// as the finding manifest/shared-storage.
[[nodiscard]] std::vector<Loss> losses_by_sharing(const Policy& policy, const Change& pair,
                                                  std::string_view other_name);
[[nodiscard]] std::optional<Diagnostic> check_sharing(const Policy& policy, const Change& pair,
                                                      std::string_view other_name);

}  // namespace tempo_admission::policy
