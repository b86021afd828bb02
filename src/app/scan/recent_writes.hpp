// Reads the webhook's Events about writes that it has refused, or would have.
#pragma once

#include "app/command.hpp"
#include "app/installed/webhook_state.hpp"
#include "app/report/cluster_report.hpp"
#include "tempo_admission/client/api_server.hpp"

namespace tempo_admission::app {

// A failure to list Events does not fail the scan. The result's `why_unknown` then has the reason.
[[nodiscard]] RecentRefusedWrites list_recent_refused_writes(client::ApiServer& api,
                                                             const ScanCommand& command,
                                                             const WebhookState& webhook);

}  // namespace tempo_admission::app
