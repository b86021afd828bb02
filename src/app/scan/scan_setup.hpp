// Loads the policy and connects to the API server before a scan. Every scan repeats this, so that a
// new policy or CA takes effect without a restart.
#pragma once

#include <optional>
#include <string>

#include "app/command.hpp"
#include "app/installed/installed_webhook.hpp"
#include "app/policy_source.hpp"
#include "app/report/cluster_report.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/client/api_server.hpp"

namespace tempo_admission::app {

struct ScanSetup {
  ScanCommand command;  // with the installed policy, this includes the webhook's settings
  ReadyPolicy policy;
  client::ApiServer api;
  std::optional<InstalledPolicy> installed = {};  // set only if the scan uses that policy
  // Set if no policy is named and the scan uses the built-in one. It is empty if no webhook is
  // registered, and otherwise says which of the webhook's objects the user may not list.
  std::optional<std::string> why_installed_is_unread = {};
  // What set_up_preview() has found, if the command names a file or a preset.
  Result<std::optional<InstalledPolicy>, PolicyLookupError> installed_to_compare = std::nullopt;
};

// If the command names no policy, this chooses the installed one. It falls back to the built-in
// policy only if no webhook is registered, or if the user may not read it. Any other failure is an
// error, because the scan could otherwise pass a cluster that violates the installed policy.
[[nodiscard]] Result<ScanSetup, Lines> set_up_scan(ScanCommand command);

// If the command names a file or a preset, looks up the installed policy. If that one differs, the
// next scan checks its objects under both. The periodic scan (--every) does not call this.
void set_up_preview(ScanSetup& setup);

// Returns a note that says why the scan uses the built-in policy, or nothing if that is not a
// fallback.
[[nodiscard]] Lines note_on_built_in_policy(const ScanSetup& setup);

// Records in `report` which policy was used and the state of the installed webhook. With the
// installed policy, this also sends a probe. Namespaces are marked as not ready if the webhook has
// a different policy or does not answer. Call set_up_preview() before the scan.
void record_policy_and_webhook_state(ScanSetup& setup, ClusterReport& report);

}  // namespace tempo_admission::app
