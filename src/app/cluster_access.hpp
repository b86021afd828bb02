// Sets up access to the API server from the flags: a URL, the pod's service account, or a kubectl
// context.
#pragma once

#include <chrono>
#include <memory>
#include <string>

#include "app/child_process.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/base/shell.hpp"
#include "tempo_admission/check/stored_objects.hpp"
#include "tempo_admission/client/api_server.hpp"
#include "tempo_admission/client/http_client.hpp"

namespace tempo_admission::app {

// Whether a command may fall back to kubectl's current context.
enum class CurrentContextFallback : bool { used, refused };

// Prepares `access` so that `ApiServer` can open it any number of times. For a kubectl context,
// this prints the context's name, starts `kubectl proxy` and returns that process, which must
// outlive all requests. For direct access, the returned pointer is null.
[[nodiscard]] Result<std::unique_ptr<ChildProcess>> prepare_cluster_access(
    client::ClusterAccess& access, CurrentContextFallback current_context,
    std::chrono::milliseconds timeout);

// If `file` is a pipe, which can be read only once, copies its token to an in-memory file and
// points `file` at the copy.
[[nodiscard]] Result<void> keep_piped_token(std::string& file);

// Returns the API path that lists objects of `kind`. An empty `namespace_name` means all
// namespaces.
[[nodiscard]] std::string collection_path(const check::StoredKind& kind,
                                          const std::string& namespace_name);

// Returns a message that explains why a list request failed and how to fix it.
[[nodiscard]] std::string describe_list_failure(
    const check::StoredKind& kind, const Result<client::Response, client::Failure>& last_response,
    client::Deadline deadline);

// Returns the kubectl command for a prepared `access`, such as "kubectl --context=staging". Returns
// plain "kubectl" if the cluster is not reached through a context.
[[nodiscard]] ShellCommand kubectl_command_for(const client::ClusterAccess& access);

}  // namespace tempo_admission::app
