#include "app/scan/scan_setup.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include "app/chosen_policy.hpp"
#include "app/command.hpp"
#include "app/input_file.hpp"
#include "app/installed/installed_webhook.hpp"
#include "app/installed/unsent_rules.hpp"
#include "app/installed/webhook_probe.hpp"
#include "app/installed/webhook_state.hpp"
#include "app/policy_source.hpp"
#include "app/report/cluster_report.hpp"
#include "app/report/policy_difference.hpp"
#include "app/report/readiness_report.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/check/stored_objects.hpp"
#include "tempo_admission/client/api_server.hpp"
#include "tempo_admission/client/http_client.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/label_selector.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/effects.hpp"
#include "tempo_admission/policy/load_policy.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::app {
namespace {

ScanSetup set_up_with_installed_policy(ScanCommand command, InstalledPolicy installed,
                                       client::ApiServer api) {
  load_annotation_values_from_secret(api, installed,
                                     client::Deadline::clock::now() + command.timeout);
  command.webhook.namespaces = installed.webhook.namespaces;
  command.webhook.objects = installed.webhook.objects;
  command.webhook.checks_workloads = installed.webhook.checks_workloads;
  command.webhook.checks_releases = installed.webhook.checks_releases;
  if (!command.webhook.mode) command.webhook.mode = installed.webhook.mode;
  command.policy = installed.choice;
  command.policy.source = installed.deployment;
  return ScanSetup{std::move(command), installed.ready, std::move(api), installed};
}

Result<ScanSetup, Lines> set_up_with_local_policy(ScanCommand command, client::ApiServer api) {
  auto policy = load_chosen_policy(command.policy);
  if (!policy) return tl::unexpected(policy.error());
  return ScanSetup{std::move(command), *std::move(policy), std::move(api)};
}

// A scan that goes on without the installed policy needs the cause, but not the advice after it.
std::string cause_without_advice(const PolicyLookupError& error) {
  return error.message.substr(0, error.message.find("; "));
}

Result<ScanSetup, Lines> set_up_without_named_policy(ScanCommand command, client::ApiServer api) {
  using enum PolicyLookupError::Cause;
  auto lookup = find_installed_policy(api, {}, command.policy,
                                      client::Deadline::clock::now() + command.timeout);
  if (lookup && *lookup)
    return set_up_with_installed_policy(std::move(command), **std::move(lookup), std::move(api));
  if (!lookup && lookup.error().cause == request_failed)
    return tl::unexpected(Lines{lookup.error().message});
  if (!lookup && lookup.error().cause == unusable)
    return tl::unexpected(Lines{
        lookup.error().message,
        "the installed policy is not known; give --policy with your policy file, your Helm values, "
        "preset:default, or installed:NAME of a webhook configuration"});
  auto setup = set_up_with_local_policy(std::move(command), std::move(api));
  if (setup) setup->why_installed_is_unread = lookup ? "" : cause_without_advice(lookup.error());
  return setup;
}

// `namespaces` and `objects` are the selectors that the installed policy is taken to have.
bool matches_installed_policy(const ScanSetup& setup, const InstalledPolicy& installed,
                              const kube::LabelSelector& namespaces,
                              const kube::LabelSelector& objects) {
  const check::InstalledWebhook& assumed_webhook = setup.command.webhook;
  return policy::judge_alike(setup.policy.merged, installed.ready.merged) &&
         setup.command.policy.tempo_version == installed.choice.tempo_version &&
         std::ranges::is_permutation(assumed_webhook.namespaces.requirements,
                                     namespaces.requirements) &&
         std::ranges::is_permutation(assumed_webhook.objects.requirements, objects.requirements);
}

// A flag that the user leaves out, such as a selector or --own-namespace, is no proposed change. So
// the installed policy goes without it too, and reads its values from the same --values-dir.
check::ReplacedPolicy policy_to_compare_with(const InstalledPolicy& installed,
                                             const ScanCommand& command) {
  PolicyChoice choice = installed.choice;
  choice.own_namespace = command.policy.own_namespace;
  if (!command.policy.values_dir.empty()) {
    choice.values_dir = command.policy.values_dir;
    choice.values = command.policy.values;
  }
  const auto selector = [&](kube::LabelSelector check::InstalledWebhook::* member) {
    return (command.webhook.*member).requirements.empty() ? kube::LabelSelector()
                                                          : installed.webhook.*member;
  };
  return {.policy = compile_policy(installed.text, choice).value_or(installed.ready).policy,
          .tempo_version = choice.tempo_version,
          .namespaces = selector(&check::InstalledWebhook::namespaces),
          .objects = selector(&check::InstalledWebhook::objects)};
}

// The webhook keeps its mode, unless --webhook-mode or the chart's values propose another.
WebhookModes webhook_modes(const ScanSetup& setup, const InstalledPolicy& installed) {
  const policy::Mode mode = installed.webhook.mode.value_or(policy::Mode::enforce);
  const auto mode_of_values = setup.policy.chart.value_or(policy::ChartSettings()).mode;
  return {.installed = mode,
          .proposed = setup.command.webhook.mode.value_or(mode_of_values.value_or(mode))};
}

// Describes the policy rules whose objects are not sent to the webhook from the namespace `name`.
// If its labels cannot be read, any selector on labels is assumed to exclude the namespace.
Lines fetch_rules_bypassed_in_namespace(const std::string& name,
                                        const policy::Policy& installed_policy,
                                        const UnsentRules& unsent, ScanSetup& setup) {
  std::string json = minimal_namespace_json(name);
  if (depends_on_namespace_labels(unsent.registered)) {
    const auto response =
        setup.api.send({.target = "/api/v1/namespaces/" + client::percent_encoded(name)},
                       client::Deadline::clock::now() + setup.command.timeout);
    if (!response || !response->is_success()) return unsent.lines;
    json = response->body;
  }
  kube::JsonReader reader;
  const kube::Object stored(reader.read({json}).value_or(kube::JsonValue()));
  return describe_rules_bypassed_in_namespace(installed_policy, unsent, stored.labels());
}

// Sets `has_unsent_rule` for each namespace in which the policy selects objects that the API server
// does not send to the webhook.
void mark_namespaces_bypassing_webhook(const policy::Policy& installed_policy,
                                       const UnsentRules& unsent, ScanSetup& setup,
                                       check::ScanResults& scan) {
  if (unsent.lines.empty() && unsent.left_out.empty()) return;
  if (scan.namespaces.empty()) scan.policy.unsent = unsent.lines;
  for (auto& [name, row] : scan.namespaces)
    for (const std::string& line :
         fetch_rules_bypassed_in_namespace(name, installed_policy, unsent, setup)) {
      row.has_unsent_rule = true;
      if (!is_one_of(line, scan.policy.unsent)) scan.policy.unsent.push_back(line);
    }
}

void compare_with_installed_policy(ScanSetup& setup, ClusterReport& report) {
  check::ScanResults& scan = report.scan;
  using enum check::UsedPolicy::Installed;
  const auto& installed = setup.installed_to_compare;
  if (!installed) {
    scan.policy.why_unknown = cause_without_advice(installed.error());
    return;
  }
  scan.policy.installed = none;
  if (!*installed) return;
  const check::InstalledWebhook& webhook = (*installed)->webhook;
  scan.policy.installed =
      matches_installed_policy(setup, **installed, webhook.namespaces, webhook.objects) ? same
                                                                                        : differs;
  if (scan.replaced_outcome)
    report.difference =
        compare_outcomes(*scan.replaced_outcome, scan.outcome, webhook_modes(setup, **installed));
  report.webhook = read_webhook_state(**installed, setup.api,
                                      client::Deadline::clock::now() + setup.command.timeout);
  if (scan.policy.installed == same) report.webhook->probe.next_step = "Scan with that flag.";
  mark_namespaces_bypassing_webhook((*installed)->ready.policy, report.webhook->unsent, setup,
                                    scan);
  for (auto& [name, row] : scan.namespaces) {
    if (!setup.command.webhook.mode) row.mode = under_ceiling(row.mode, report.webhook->mode);
    row.has_other_policy = scan.policy.installed == differs;
    row.runs_webhook = name == (*installed)->choice.own_namespace &&
                       !is_one_of(name, setup.policy.exempt_namespaces);
  }
}

// Prefers the namespaces in which Tempo runs, because the user most likely has permissions there.
ProbeNamespaces namespaces_to_probe(const ScanCommand& command, const check::ScanResults& scan) {
  if (!scans_whole_cluster(command))
    return {.preferred = command.namespaces, .allows_others = false};
  ProbeNamespaces namespaces;
  for (const auto& [name, row] : scan.namespaces) namespaces.preferred.push_back(name);
  return namespaces;
}

void probe_installed_webhook(const InstalledPolicy& installed, ScanSetup& setup,
                             ClusterReport& report) {
  const client::Deadline deadline = client::Deadline::clock::now() + setup.command.timeout;
  WebhookState& webhook =
      report.webhook.emplace(read_webhook_state(installed, setup.api, deadline));
  webhook.probe = probe_webhook(setup.api, installed, webhook.unsent,
                                namespaces_to_probe(setup.command, report.scan), deadline);
  report.scan.policy.installed = check::UsedPolicy::Installed::same;
  mark_namespaces_bypassing_webhook(setup.policy.policy, webhook.unsent, setup, report.scan);
}

}  // namespace

Result<ScanSetup, Lines> set_up_scan(ScanCommand command) {
  auto api = client::ApiServer::open(command.cluster);
  if (!api) return tl::unexpected(Lines{api.error().message});
  if (!command.names_policy)
    return set_up_without_named_policy(std::move(command), *std::move(api));
  const auto name = parse_installed_policy_argument(command.policy.source);
  if (!name) return set_up_with_local_policy(std::move(command), *std::move(api));
  auto installed = require_installed_policy(*api, *name, command.policy,
                                            client::Deadline::clock::now() + command.timeout);
  if (!installed) return tl::unexpected(Lines{installed.error().message});
  return set_up_with_installed_policy(std::move(command), *std::move(installed), *std::move(api));
}

void set_up_preview(ScanSetup& setup) {
  ScanCommand& command = setup.command;
  if (setup.installed || setup.why_installed_is_unread || command.plans_upgrade) return;
  auto& installed = setup.installed_to_compare;
  installed =
      find_installed_policy(setup.api, {}, {}, client::Deadline::clock::now() + command.timeout);
  if (!installed || !*installed || !includes_namespace_readiness(command.format)) return;
  check::ReplacedPolicy replaced = policy_to_compare_with(**installed, command);
  if (!matches_installed_policy(setup, **installed, replaced.namespaces, replaced.objects))
    command.webhook.replaced = std::move(replaced);
}

Lines note_on_built_in_policy(const ScanSetup& setup) {
  const auto& reason = setup.why_installed_is_unread;
  if (!reason) return {};
  return {"the scan uses the built-in policy: " +
          (reason->empty() ? "no webhook is registered" : *reason)};
}

void record_policy_and_webhook_state(ScanSetup& setup, ClusterReport& report) {
  check::ScanResults& scan = report.scan;
  scan.policy.name = setup.command.policy.source;
  for (const policy::PolicyEffect& row : effects_of(setup.policy.policy, now_in_seconds()))
    scan.policy.effects.push_back(row.line());
  if (setup.installed)
    probe_installed_webhook(*setup.installed, setup, report);
  else if (setup.why_installed_is_unread == "")
    scan.policy.installed = check::UsedPolicy::Installed::none;
  else if (setup.why_installed_is_unread)
    scan.policy.why_unknown = *setup.why_installed_is_unread;
  else if (scan.failures.empty())
    compare_with_installed_policy(setup, report);
  else
    scan.policy.why_unknown = "the scan is incomplete";
  if (report.webhook && report.webhook->is_known_unresponsive())
    for (auto& [name, row] : scan.namespaces) row.is_webhook_unresponsive = true;
}

}  // namespace tempo_admission::app
