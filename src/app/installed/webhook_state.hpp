// The state of the installed webhook, and the sentences with which `scan` and `policy validate`
// describe it.
#pragma once

#include <string>
#include <string_view>

#include "app/installed/installed_webhook.hpp"
#include "app/installed/unsent_rules.hpp"
#include "app/installed/webhook_probe.hpp"
#include "app/policy_source.hpp"
#include "tempo_admission/client/api_server.hpp"
#include "tempo_admission/client/http_client.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::app {

struct WebhookState {
  std::string deployment;
  policy::Mode mode = policy::Mode::enforce;  // the policy's strictest mode, capped by --mode
  Lines selectors;  // which of "namespaceSelector" and "objectSelector" are set
  ActiveWebhooks called;
  UnsentRules unsent;
  Replicas replicas;
  bool records_events = false;
  Lines audited_rules;  // the rules in audit mode, regardless of the webhook's mode
  ProbeResult probe = {.reason = "only --policy installed tests it",
                       .next_step = "Scan with that once the policy is installed."};

  // Returns true if the dry-run probe got no answer or, without a probe, if no pod is ready. A bad
  // caBundle is not proof of failure, because the API server may trust the CA in another way, or
  // may still have an open connection.
  [[nodiscard]] bool is_known_unresponsive() const {
    if (probe.status != ProbeResult::Status::not_tested)
      return probe.status == ProbeResult::Status::unanswered;
    return replicas.is_reported && replicas.ready == 0;
  }
  [[nodiscard]] bool fails_closed() const { return !called.failing_closed.empty(); }
  [[nodiscard]] std::string_view failure_policy() const {
    return fails_closed() ? "Fail" : "Ignore";
  }
};

// Reads the webhook configurations from the cluster. Does not send a probe.
[[nodiscard]] WebhookState read_webhook_state(const InstalledPolicy& installed,
                                              client::ApiServer& api, client::Deadline deadline);

// Describes the probe's result, with its reason and the next step.
[[nodiscard]] std::string probe_line(const WebhookState& webhook);

// Describes each problem of the installed webhook, with advice on how to fix it. A probe that got
// no answer is described by probe_line() instead.
[[nodiscard]] Lines problems_of(const WebhookState& webhook);

// Describes the webhook's mode, its ready replicas and its failure policy.
[[nodiscard]] Lines status_lines(const WebhookState& webhook);

}  // namespace tempo_admission::app
