// Tests the installed webhook with one dry run through the API server.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "app/installed/installed_webhook.hpp"
#include "app/installed/unsent_rules.hpp"
#include "tempo_admission/client/api_server.hpp"
#include "tempo_admission/client/http_client.hpp"

namespace tempo_admission::app {

struct ProbeResult {
  enum class Is : std::uint8_t { answered, unanswered, not_tested };

  Is is = Is::not_tested;
  std::string reason = {};     // a clause; empty if the webhook has answered in each phase
  std::string next_step = {};  // a sentence; empty if it has answered at all
  // If a pod has answered with another mode than the installed one, this is that mode.
  std::string other_mode = {};
  bool has_other_policy = false;
};

// Where the probe may be sent.
struct ProbeNamespaces {
  std::vector<std::string> preferred = {};
  bool allows_others = true;
};

// If the answer takes long, this says on standard error that it is waiting.
[[nodiscard]] ProbeResult probe_webhook(client::ApiServer& api, const InstalledPolicy& installed,
                                        const UnsentRules& unsent, ProbeNamespaces namespaces,
                                        client::Deadline deadline);

}  // namespace tempo_admission::app
