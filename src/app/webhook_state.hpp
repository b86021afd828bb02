// Whether the installed webhook is on, in the words that `scan` and `policy validate` share.
#pragma once

#include <string>
#include <string_view>

#include "app/installed_webhook.hpp"
#include "app/policy_source.hpp"
#include "app/unsent_rules.hpp"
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

  [[nodiscard]] bool fails_closed() const { return !called.failing_closed.empty(); }
  [[nodiscard]] std::string_view failure_policy() const {
    return fails_closed() ? "Fail" : "Ignore";
  }
};

[[nodiscard]] WebhookState state_of(const InstalledPolicy& installed, client::ApiServer& api,
                                    client::Deadline deadline);

// Sentences about the mode, the registration, the ready replicas and the failure policy.
[[nodiscard]] Lines status_lines(const WebhookState& webhook);

}  // namespace tempo_admission::app
