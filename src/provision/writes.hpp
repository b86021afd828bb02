// Executes one write of a plan, without retrying.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "provision/admin_api.hpp"
#include "provision/cluster.hpp"
#include "provision/plan.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/provision/outcome.hpp"

namespace tempo_admission::provision {

// Stores a pending name in the Secret of each token, and then adds all of them to the token record
// in one write, because the record grows with the number of tokens. Stops naming tokens once
// `may_continue` returns false. Returns a problem if any of the writes failed.
std::optional<Problem> reserve_token_names(const std::vector<IssueToken*>& issues,
                                           const Cluster& cluster,
                                           const std::function<bool()>& may_continue);

// Sends the write to Kubernetes or the admin API. On success, returns extra text for the audit log,
// such as ", as NAME" for an issued token. That text is usually empty.
[[nodiscard]] Result<std::string, Problem> execute_write(const Write& write, const Cluster& cluster,
                                                         const AdminApi& admin);

// Returns the problem to report if a step's write was accepted, but its effect is not visible
// afterwards.
[[nodiscard]] Problem unconfirmed_write_problem(const Step& step);

}  // namespace tempo_admission::provision
