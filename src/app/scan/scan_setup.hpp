// What a scan reads before the objects. Each scan reads it again, so that a new policy or CA needs
// no restart.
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
  ScanCommand command;  // with `--policy installed`, completed by the webhook's settings
  ReadyPolicy policy;
  client::ApiServer api;
  std::optional<InstalledPolicy> installed = {};  // with `--policy installed`
};

[[nodiscard]] Result<ScanSetup, Lines> set_up_scan(ScanCommand command);

// Says in the report which policy it is of, and how the webhook runs. With `--policy installed`,
// this sends a probe. No namespace stays ready if the webhook judges it otherwise, or does not
// answer.
void examine_webhook(ScanSetup& setup, ClusterReport& report);

}  // namespace tempo_admission::app
