// One pass over a cluster: lists each kind and judges what arrives. Knows nothing of output.
#pragma once

#include <optional>
#include <set>
#include <string>
#include "app/command.hpp"
#include "app/policy_source.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/stored_objects.hpp"
#include "tempo_admission/client/api_server.hpp"
#include "tempo_admission/client/http_client.hpp"

namespace tempo_admission::app {

// The empty name stands for all namespaces.
[[nodiscard]] std::set<std::string> scanned_namespaces(const ScanCommand& command);

// Whether the cluster has this custom resource; nullopt if its discovery does not answer.
[[nodiscard]] std::optional<bool> serves(client::ApiServer& api, const check::StoredKind& kind,
                                         client::Deadline deadline);

// The command's options, with what the policy and the clock say.
[[nodiscard]] check::CheckOptions build_check_options(const ScanCommand& command,
                                                      const ReadyPolicy& policy);

// The failures of the report also say what could not be listed. With any, it is incomplete.
[[nodiscard]] check::StoredReport scan_cluster(client::ApiServer& api, const ScanCommand& command,
                                               const ReadyPolicy& policy);

}  // namespace tempo_admission::app
