// Turns the flags into a way to the API server: a URL, the pod's account, or a context of kubectl.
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

enum class CurrentContext : bool { used, refused };

// Changes `access` so that ApiServer can open it any number of times.
// For a context, it prints the name and returns the kubectl that must outlive the requests.
[[nodiscard]] Result<std::unique_ptr<ChildProcess>> prepare_cluster_access(
    client::ClusterAccess& access, CurrentContext current, std::chrono::milliseconds limit);

// A pipe can be read only once, so this moves its token to a file in memory, and changes `file`.
[[nodiscard]] Result<void> keep_piped_token(std::string& file);

// The path that lists a kind. The empty name stands for all namespaces.
[[nodiscard]] std::string collection_path(const check::StoredKind& kind,
                                          const std::string& namespace_name);

// Says why a list has failed, and what to do about it.
[[nodiscard]] std::string describe_list_failure(
    const check::StoredKind& kind, const Result<client::Response, client::Failure>& last,
    client::Deadline deadline);

// How a user calls kubectl for the cluster of a prepared access: "kubectl --context=staging". It is
// plain "kubectl" if the cluster was not reached through a context.
[[nodiscard]] ShellCommand kubectl_command_for(const client::ClusterAccess& access);

}  // namespace tempo_admission::app
