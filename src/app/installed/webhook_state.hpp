// What is known of the installed webhook, in the words that `scan` and `policy validate` share.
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
  policy::Mode mode = policy::Mode::enforce;  // the strictest that its flag and its policy leave
  Lines selectors;                            // as in policy::ChartSettings
  CalledWebhooks called;
  UnsentRules unsent;
  Replicas replicas;
  bool records_events = false;
  Lines audited_rules;  // those that only audit, whatever the webhook's mode is
  ProbeResult probe = {.reason = "only --policy installed tests it",
                       .next_step = "Scan with that once the policy is installed."};

  // The probe shows this, or else the pods' status does. A faulty caBundle is no proof, because the
  // API server may trust the CA otherwise, or still have an open connection.
  [[nodiscard]] bool is_known_not_to_answer() const {
    if (probe.is != ProbeResult::Is::not_tested) return probe.is == ProbeResult::Is::unanswered;
    return replicas.is_reported && replicas.ready == 0;
  }
  [[nodiscard]] bool fails_closed() const { return !called.failing_closed.empty(); }
  [[nodiscard]] std::string_view failure_policy() const {
    return fails_closed() ? "Fail" : "Ignore";
  }
};

// Reads objects, and sends no probe.
[[nodiscard]] WebhookState state_of(const InstalledPolicy& installed, client::ApiServer& api,
                                    client::Deadline deadline);

// The result of the probe, with its reason and the next step.
[[nodiscard]] std::string probe_line(const WebhookState& webhook);

// What else is wrong with the installation, each with the next step.
[[nodiscard]] Lines problems_of(const WebhookState& webhook);

// Sentences about the mode that is set, the ready replicas and the failure policy.
[[nodiscard]] Lines status_lines(const WebhookState& webhook);

}  // namespace tempo_admission::app
