#include "app/scan/scan_setup.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <string>
#include <utility>

#include "app/chosen_policy.hpp"
#include "app/command.hpp"
#include "app/input_file.hpp"
#include "app/installed_webhook.hpp"
#include "app/policy_source.hpp"
#include "app/report/cluster_report.hpp"
#include "app/unsent_rules.hpp"
#include "app/webhook_state.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/check/stored_objects.hpp"
#include "tempo_admission/client/api_server.hpp"
#include "tempo_admission/client/http_client.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/effects.hpp"
#include "tempo_admission/policy/load_policy.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/webhooks.hpp"

namespace tempo_admission::app {
namespace {

Result<ScanSetup, Lines> as_installed(ScanCommand command, const std::string& name,
                                      client::ApiServer api) {
  auto found = require_installed_policy(api, name, command.policy,
                                        client::Deadline::clock::now() + command.timeout);
  if (!found) return tl::unexpected(Lines{found.error().message});
  InstalledPolicy& installed = *found;
  fetch_exact_values(api, installed, client::Deadline::clock::now() + command.timeout);
  WebhookState state = state_of(installed, api, client::Deadline::clock::now() + command.timeout);
  installed.webhook.annotates = command.webhook.annotates;
  if (command.webhook.mode) installed.webhook.mode = command.webhook.mode;
  command.webhook = std::move(installed.webhook);
  command.policy = std::move(installed.choice);
  command.policy.source = installed.deployment;
  return ScanSetup{std::move(command), std::move(installed.ready), std::move(api),
                   std::move(state)};
}

bool is_like_installed(const ScanSetup& setup, const InstalledPolicy& installed) {
  const check::InstalledWebhook& given = setup.command.webhook;
  return policy::judge_alike(setup.policy.merged, installed.ready.merged) &&
         setup.command.policy.tempo_version == installed.choice.tempo_version &&
         std::ranges::is_permutation(given.namespaces.requirements,
                                     installed.webhook.namespaces.requirements) &&
         std::ranges::is_permutation(given.objects.requirements,
                                     installed.webhook.objects.requirements);
}

// Without the namespace's labels, a selector on them is taken to leave the namespace out.
Lines unsent_in(const std::string& name, const policy::Policy& installed, const UnsentRules& unsent,
                ScanSetup& setup) {
  std::string json =
      nlohmann::json{{"metadata", {{"labels", {{policy::namespace_name_label, name}}}}}}.dump();
  if (depends_on_labels(unsent)) {
    const auto answer =
        setup.api.send({.target = "/api/v1/namespaces/" + client::percent_encoded(name)},
                       client::Deadline::clock::now() + setup.command.timeout);
    if (!answer || !answer->is_success()) return unsent.lines;
    json = answer->body;
  }
  kube::JsonReader reader;
  const kube::Object stored(reader.read({json}).value_or(kube::JsonValue()));
  return unsent_in_namespace(installed, unsent, stored.labels());
}

// A selector that leaves out some namespaces concerns only their rows.
void mark_unsent_rules(const policy::Policy& installed, const UnsentRules& unsent, ScanSetup& setup,
                       check::StoredReport& scan) {
  if (unsent.lines.empty() && unsent.left_out.empty()) return;
  if (scan.namespaces.empty()) scan.policy.unsent = unsent.lines;
  for (auto& [name, row] : scan.namespaces)
    for (const std::string& line : unsent_in(name, installed, unsent, setup)) {
      row.has_unsent_rule = true;
      row.is_ready = false;
      if (!is_one_of(line, scan.policy.unsent)) scan.policy.unsent.push_back(line);
    }
}

void compare_with_installed(ScanSetup& setup, ClusterReport& report) {
  check::StoredReport& scan = report.scan;
  using enum check::UsedPolicy::Installed;
  const auto found = find_installed_policy(setup.api, {}, {},
                                           client::Deadline::clock::now() + setup.command.timeout);
  if (!found) {
    // This scan has worked, so it needs the cause without the advice that follows it.
    const std::string& error = found.error().message;
    scan.policy.why_unknown = error.substr(0, error.find("; "));
    return;
  }
  scan.policy.installed = none;
  if (!*found) return;
  scan.policy.installed = is_like_installed(setup, **found) ? same : differs;
  report.webhook =
      state_of(**found, setup.api, client::Deadline::clock::now() + setup.command.timeout);
  mark_unsent_rules((*found)->ready.policy, report.webhook->unsent, setup, scan);
  for (auto& [name, row] : scan.namespaces) {
    if (!setup.command.webhook.mode) row.mode = under_ceiling(row.mode, report.webhook->mode);
    row.has_other_policy =
        scan.policy.installed == differs || (name == (*found)->choice.own_namespace &&
                                             !is_one_of(name, setup.policy.exempt_namespaces));
    if (row.has_other_policy) row.is_ready = false;
  }
}

}  // namespace

Result<ScanSetup, Lines> set_up_scan(ScanCommand command) {
  auto api = client::ApiServer::open(command.cluster);
  if (!api) return tl::unexpected(Lines{api.error().message});
  if (const auto name = registration_named_by(command.policy.source))
    return as_installed(std::move(command), *name, *std::move(api));
  auto policy = load_chosen_policy(command.policy);
  if (!policy) return tl::unexpected(policy.error());
  return ScanSetup{std::move(command), *std::move(policy), *std::move(api)};
}

void name_policy(ScanSetup& setup, ClusterReport& report) {
  check::StoredReport& scan = report.scan;
  scan.policy.name = setup.command.policy.source;
  for (const policy::PolicyEffect& row : effects_of(setup.policy.policy, now_in_seconds()))
    scan.policy.effects.push_back(row.line());
  report.webhook = setup.installed;
  if (setup.installed)
    scan.policy.installed = check::UsedPolicy::Installed::same;
  else if (scan.failures.empty())
    compare_with_installed(setup, report);
  else
    scan.policy.why_unknown = "the scan is incomplete";
  if (setup.installed) mark_unsent_rules(setup.policy.policy, setup.installed->unsent, setup, scan);
}

}  // namespace tempo_admission::app
