// The record of the tokens that a declaration has issued through the admin API. It is kept in a
// Secret beside the declaration's ConfigMap, and tells which tokens to deactivate once they are
// removed from the declaration.
//
// Nothing else can tell. The hash in a token's name is the same in another cluster whose ConfigMap
// has the same namespace and name, and the RBAC role does not cover a removed token's Secret.
//
// A token is recorded before it is created, and stays recorded until the admin API shows that it
// has ended. So a run may be killed at any point without leaving an active token unrecorded.
#pragma once

#include <chrono>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "provision/plan.hpp"
#include "provision/secret.hpp"
#include "provision/valueless_keys.hpp"
#include "tempo_admission/provision/outcome.hpp"
#include "tempo_admission/tempo/declared_objects.hpp"

namespace tempo_admission::provision {

// Maps a token's name in the admin API to its declared name.
using TokenRecord = std::map<std::string, std::string>;

[[nodiscard]] TokenRecord read_token_record(const Secret& secret);
[[nodiscard]] Secret with_token_record(Secret secret, const TokenRecord& record);

struct RemovedTokens {
  std::set<std::string> to_deactivate;  // By their names in the admin API.
  std::vector<Problem> kept;            // Those that a Helm key without a value may have dropped.
};

// Finds the recorded tokens that are still active, but not declared.
[[nodiscard]] RemovedTokens find_removed_tokens(const TokenRecord& record,
                                                const tempo::DeclaredObjects& declared,
                                                const ValuelessKeys& keys, const AdminState& state,
                                                std::chrono::sys_seconds now);

// Plans the write that adds the tokens which the declared Secrets refer to or whose names show that
// they were issued for a declared token, and drops those that have ended. Returns nullopt if the
// record in `secret` needs no change.
[[nodiscard]] std::optional<Step> plan_token_record_update(const Secret& secret,
                                                           const AdminState& state,
                                                           std::chrono::sys_seconds now);

}  // namespace tempo_admission::provision
