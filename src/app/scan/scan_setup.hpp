// What a scan reads before the objects. Each scan reads it again, so that a new policy or CA needs
// no restart.
#pragma once

#include <string>
#include <vector>

#include "app/command.hpp"
#include "app/policy_source.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/check/stored_objects.hpp"
#include "tempo_admission/client/api_server.hpp"

namespace tempo_admission::app {

struct ScanSetup {
  ScanCommand command;  // with `--policy installed`, completed by the webhook's settings
  ReadyPolicy policy;
  client::ApiServer api;
  bool is_installed = false;
  std::vector<std::string> unsent = {};  // as in check::UsedPolicy
};

[[nodiscard]] Result<ScanSetup, Lines> set_up_scan(ScanCommand command);

// Says in the report which policy it is of. No namespace stays ready if the installed webhook
// judges it otherwise.
void name_policy(ScanSetup& setup, check::StoredReport& scan);

}  // namespace tempo_admission::app
