// Compares the installed policy with the webhook configurations that the cluster has.
#pragma once

#include <string>
#include <vector>

#include "app/installed_webhook.hpp"
#include "tempo_admission/client/api_server.hpp"
#include "tempo_admission/client/http_client.hpp"

namespace tempo_admission::app {

// One line for each rule whose objects the API server does not send. What the selectors of all
// webhooks leave out is left out on purpose, and does not count. Nor does a configuration that the
// scan may not list.
[[nodiscard]] std::vector<std::string> unsent_rules(client::ApiServer& api,
                                                    const InstalledPolicy& installed,
                                                    client::Deadline deadline);

}  // namespace tempo_admission::app
