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
  enum class Status : std::uint8_t { answered, unanswered, not_tested };

  Status status = Status::not_tested;
  std::string reason = {};  // a clause for the report; empty if the webhook answered in every phase
  std::string next_step = {};  // a sentence of advice; empty if the status is `answered`
  // The mode that the answering pod reported, if that is not the configured mode. Otherwise empty.
  std::string other_mode = {};
  bool has_other_policy = false;
};

// The namespaces in which the dry-run request that tests the webhook may be made.
struct ProbeNamespaces {
  std::vector<std::string> preferred = {};
  bool allows_others = true;
};

// Sends the dry run and interprets the response. If that takes more than a second, prints a note to
// standard error.
[[nodiscard]] ProbeResult probe_webhook(client::ApiServer& api, const InstalledPolicy& installed,
                                        const UnsentRules& unsent, ProbeNamespaces namespaces,
                                        client::Deadline deadline);

}  // namespace tempo_admission::app
