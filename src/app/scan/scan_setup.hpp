// Loads the policy and connects to the API server before a scan. Every scan repeats this, so that a
// new policy or CA takes effect without a restart.
#pragma once

#include <optional>

#include "app/command.hpp"
#include "app/installed/installed_webhook.hpp"
#include "app/policy_source.hpp"
#include "app/report/cluster_report.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/client/api_server.hpp"

namespace tempo_admission::app {

struct ScanSetup {
  ScanCommand command;  // with `--policy installed`, this includes the webhook's settings
  ReadyPolicy policy;
  client::ApiServer api;
  std::optional<InstalledPolicy> installed = {};  // set only with `--policy installed`
};

[[nodiscard]] Result<ScanSetup, Lines> set_up_scan(ScanCommand command);

// Records in `report` which policy was used and the state of the installed webhook. With `--policy
// installed`, this also sends a probe. Namespaces are marked as not ready if the webhook has a
// different policy or does not answer.
void record_policy_and_webhook_state(ScanSetup& setup, ClusterReport& report);

}  // namespace tempo_admission::app
