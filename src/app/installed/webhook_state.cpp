#include "app/installed/webhook_state.hpp"

#include <cstddef>
#include <string>

#include "app/installed/installed_webhook.hpp"
#include "app/installed/unsent_rules.hpp"
#include "app/installed/webhook_probe.hpp"
#include "app/policy_source.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/check/stored_objects.hpp"
#include "tempo_admission/client/api_server.hpp"
#include "tempo_admission/client/http_client.hpp"
#include "tempo_admission/policy/modes.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::app {
namespace {

Lines names_of_nonempty_selectors(const check::InstalledWebhook& webhook) {
  Lines names;
  if (!webhook.namespaces.requirements.empty()) names.emplace_back("namespaceSelector");
  if (!webhook.objects.requirements.empty()) names.emplace_back("objectSelector");
  return names;
}

Lines names_of_rules_in_audit_mode(const policy::Policy& policy) {
  Lines names;
  for (const policy::Policy::RuleName& rule : policy.rules())
    if (rule.mode == policy::Mode::audit) names.push_back(rule.name);
  return names;
}

// Returns, for example, "audit mode".
std::string format_mode(const WebhookState& webhook) {
  return std::string(to_string(webhook.mode)) + " mode";
}

// Returns the message of the Deployment's status condition, followed by advice for the user.
std::string describe_rollout_failure(const RolloutFailure& failure) {
  const std::string quoted = in_fitting_quotes(failure.message);
  if (failure.cause == RolloutFailure::Cause::pods_not_created)
    return "The Deployment cannot create a pod: " + quoted + ". Remove that cause.";
  return "The Deployment reports " + quoted + ". See why the new pods are not ready.";
}

// Returns whether no pod is ready or the rollout is unfinished. Either makes the scan's verdict
// "No".
bool is_unready_or_mid_rollout(const Replicas& replicas) {
  return replicas.ready == 0 || replicas.is_rollout_unfinished;
}

// If the Deployment reports a rollout failure, its message replaces the generic advice.
Lines describe_pod_problems(const Replicas& replicas) {
  Lines problems;
  const auto add = [&](const std::string& problem, const char* advice) {
    problems.push_back(replicas.failure ? problem : problem + ' ' + advice);
  };
  if (replicas.ready == 0)
    add("The webhook has NO READY POD.", "The pods' Events and logs say why.");
  if (replicas.is_rollout_unfinished)
    add("The webhook's rollout is unfinished, so some pods may have an earlier mode or policy.",
        "If that lasts, see why the new pods are not ready.");
  if (replicas.failure && is_unready_or_mid_rollout(replicas))
    problems.push_back(describe_rollout_failure(*replicas.failure));
  return problems;
}

bool may_have_enforcing_pods(const WebhookState& webhook) {
  return webhook.replicas.is_rollout_unfinished || webhook.replicas.has_terminating_pods ||
         webhook.probe.other_mode == to_string(policy::Mode::enforce);
}

}  // namespace

WebhookState read_webhook_state(const InstalledPolicy& installed, client::ApiServer& api,
                                client::Deadline deadline) {
  return {.deployment = installed.deployment,
          .mode = under_ceiling(effective_mode(installed.ready.policy),
                                installed.webhook.mode.value_or(policy::Mode::enforce)),
          .selectors = names_of_nonempty_selectors(installed.webhook),
          .called = installed.called,
          .unsent = find_rules_bypassing_webhook(api, installed, deadline),
          .replicas = installed.replicas,
          .records_events = installed.records_events,
          .audited_rules = names_of_rules_in_audit_mode(installed.ready.policy)};
}

std::string probe_line(const WebhookState& webhook) {
  const ProbeResult& probe = webhook.probe;
  if (probe.status == ProbeResult::Status::answered)
    return "The webhook answers the API server" +
           (probe.reason.empty() ? "" : ", but " + probe.reason) + '.';
  const std::string result =
      probe.status == ProbeResult::Status::unanswered ? "does not answer" : "was not tested";
  return "The webhook " + result + ": " + probe.reason + ". " + probe.next_step;
}

Lines problems_of(const WebhookState& webhook) {
  Lines problems = describe_pod_problems(webhook.replicas);
  if (!webhook.unsent.ca_bundle_problem.empty())
    problems.push_back(
        "The API server cannot verify the certificate: " + webhook.unsent.ca_bundle_problem +
        ". Upgrade the release, or repair what injects the CA.");
  if (webhook.unsent.lacks_mutating_config)
    problems.emplace_back(
        "The MutatingWebhookConfiguration is NOT REGISTERED. Upgrade the release to register it.");
  if (!webhook.probe.other_mode.empty())
    problems.push_back(
        "A pod answered in " + webhook.probe.other_mode + " mode, but " + format_mode(webhook) +
        " is installed." +
        (webhook.replicas.failure
             ? ""
             : " The pods may be reloading or restarting, so try again in two minutes."));
  else if (webhook.probe.has_other_policy)
    problems.emplace_back(
        "A pod answered with another policy than the installed one. It may just be reloading, so "
        "try again in two minutes, and then read its log.");
  if (webhook.mode == policy::Mode::off)
    problems.emplace_back("The webhook's mode is off, so it checks nothing. Set 'mode: audit'.");
  return problems;
}

Lines status_lines(const WebhookState& webhook) {
  constexpr std::size_t max_listed_rules = 6;
  std::string setting = "The webhook " + webhook.deployment + " is set to " + format_mode(webhook);
  if (webhook.mode != policy::Mode::enforce)
    setting += may_have_enforcing_pods(webhook) ? ", but some pods may still enforce"
                                                : ", so nothing is patched or refused";
  else if (!webhook.audited_rules.empty())
    setting +=
        ", but these rules only audit: " + first_few(webhook.audited_rules, max_listed_rules);
  const Replicas& replicas = webhook.replicas;
  Lines lines{setting + '.', std::to_string(replicas.ready) + " of " +
                                 std::to_string(replicas.desired) +
                                 " replicas are ready, and its failure policy is " +
                                 std::string(webhook.failure_policy()) + '.'};
  // If pods are missing or outdated, problems_of() reports the failure instead.
  if (replicas.failure && !is_unready_or_mid_rollout(replicas))
    lines.push_back(describe_rollout_failure(*replicas.failure));
  return lines;
}

}  // namespace tempo_admission::app
