// Turns the flags into a way to the API server: a URL, the pod's account, or a context of kubectl.
#pragma once

#include <memory>

#include "app/child_process.hpp"
#include "tempo_admission/client/api_server.hpp"

namespace tempo_admission::app {

enum class CurrentContext : bool { used, refused };

// Changes `access` so that ApiServer can open it any number of times; call it once in a process.
// For a context, it prints the name and returns the kubectl that must outlive the requests.
[[nodiscard]] Result<std::unique_ptr<ChildProcess>> prepare_access(client::ClusterAccess& access,
                                                                   CurrentContext current,
                                                                   std::chrono::milliseconds limit);

}  // namespace tempo_admission::app
