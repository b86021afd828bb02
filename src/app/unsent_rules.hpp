// Compares the installed policy with the webhook configurations that the cluster has.
#pragma once

#include <string>
#include <vector>

#include "app/installed_webhook.hpp"
#include "tempo_admission/client/api_server.hpp"
#include "tempo_admission/client/http_client.hpp"

namespace tempo_admission::app {

struct UnsentRules {
  std::vector<std::string> lines;  // one for each rule whose objects the API server does not send
  bool is_complete = true;         // false: a configuration could not be listed
  bool lacks_mutating = false;     // the cluster is known to have no mutating configuration
};

// What the selectors of all webhooks leave out is left out on purpose, and does not count.
[[nodiscard]] UnsentRules unsent_rules(client::ApiServer& api, const InstalledPolicy& installed,
                                       client::Deadline deadline);

}  // namespace tempo_admission::app
