// Two Tempos on one bucket. Each applies its own retention to all blocks there, whoever wrote them.
// Source: retainTenant in tempodb/retention.go of Tempo.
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
  std::string address;           // equal for all spellings of one bucket and prefix; never shown
  bool is_global = false;        // the address means the same in every cluster
  bool is_deleted_from = false;  // by this Tempo
  std::string retentions;        // equal for two Tempos only if they keep the same
};

// nullopt unless it is an object store, and its address and all tenants are known. The version of
// the setup must be settled.
[[nodiscard]] std::optional<Store> store_of(const Policy& policy, const Setup& setup,
                                            std::string_view namespace_name);

// In these two, `pair.before` is another Tempo on the store, which `other` names. They report the
// traces that it keeps and `pair.after` deletes: as the losses of a change that brings the two
// together, and as manifest/shared-storage.
[[nodiscard]] std::vector<Loss> losses_by_sharing(const Policy& policy, const Change& pair,
                                                  std::string_view other);
[[nodiscard]] std::optional<Diagnostic> check_sharing(const Policy& policy, const Change& pair,
                                                      std::string_view other);

}  // namespace tempo_admission::policy
