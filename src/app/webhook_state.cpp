#include "app/webhook_state.hpp"

#include <string>

#include "app/installed_webhook.hpp"
#include "app/policy_source.hpp"
#include "app/unsent_rules.hpp"
#include "tempo_admission/check/stored_objects.hpp"
#include "tempo_admission/client/api_server.hpp"
#include "tempo_admission/client/http_client.hpp"
#include "tempo_admission/policy/modes.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::app {
namespace {

Lines selectors_of(const check::InstalledWebhook& webhook) {
  Lines names;
  if (!webhook.namespaces.requirements.empty()) names.emplace_back("namespaceSelector");
  if (!webhook.objects.requirements.empty()) names.emplace_back("objectSelector");
  return names;
}

std::string activity_of(const WebhookState& webhook) {
  const std::string mode(to_string(webhook.mode));
  if (webhook.replicas.ready == 0)
    return "has the mode " + mode + ", but NO READY POD, so " +
           (webhook.fails_closed() ? "writes fail or pass unchecked" : "all writes pass unchecked");
  if (webhook.mode == policy::Mode::enforce) return "runs in the mode enforce";
  return "runs in the mode " + mode + ", so nothing is patched or refused";
}

}  // namespace

WebhookState state_of(const InstalledPolicy& installed, client::ApiServer& api,
                      client::Deadline deadline) {
  return {.deployment = installed.deployment,
          .mode = under_ceiling(effective_mode(installed.ready.policy),
                                installed.webhook.mode.value_or(policy::Mode::enforce)),
          .selectors = selectors_of(installed.webhook),
          .called = installed.called,
          .unsent = unsent_rules(api, installed, deadline),
          .replicas = installed.replicas,
          .records_events = installed.records_events};
}

Lines status_lines(const WebhookState& webhook) {
  const std::string registration = webhook.unsent.lacks_mutating
                                       ? "Its MutatingWebhookConfiguration is NOT REGISTERED"
                                       : "It is registered";
  return {"The webhook " + webhook.deployment + ' ' + activity_of(webhook) + '.',
          registration + ", " + std::to_string(webhook.replicas.ready) + " of " +
              std::to_string(webhook.replicas.desired) +
              " replicas are ready, and its failure policy is " +
              std::string(webhook.failure_policy()) + '.'};
}

}  // namespace tempo_admission::app
