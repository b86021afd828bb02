// One pass over a cluster: lists the objects of each kind and checks them. Formatting is done
// elsewhere.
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

// Returns the namespaces to scan. The empty name means all namespaces.
[[nodiscard]] std::set<std::string> scanned_namespaces(const ScanCommand& command);

// Returns whether the cluster serves this custom resource, or nullopt if API discovery fails.
[[nodiscard]] std::optional<bool> is_resource_served(client::ApiServer& api,
                                                     const check::StoredKind& kind,
                                                     client::Deadline deadline);

// Returns the command's check options, completed with the policy's settings and the current time.
[[nodiscard]] check::CheckOptions build_check_options(const ScanCommand& command,
                                                      const ReadyPolicy& policy);

// Lists and checks the objects. Failed list requests are added to the report's `failures`; a report
// with any failure is incomplete.
[[nodiscard]] check::ScanResults scan_cluster(client::ApiServer& api, const ScanCommand& command,
                                              const ReadyPolicy& policy);

}  // namespace tempo_admission::app
