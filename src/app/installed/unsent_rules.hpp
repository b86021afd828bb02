// Compares the installed policy with the webhook configurations that the cluster has.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "app/installed/installed_webhook.hpp"
#include "tempo_admission/client/api_server.hpp"
#include "tempo_admission/client/http_client.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/webhooks.hpp"

namespace tempo_admission::app {

struct UnsentRules {
  // One for each rule whose objects the API server does not send, apart from those of the
  // namespaces in `left_out`.
  std::vector<std::string> lines;
  // Some webhooks exclude these by name, and the policy does not exempt them. GKE Autopilot adds
  // such names.
  std::set<std::string> left_out;
  // A configuration that could not be listed is taken to be as the policy needs it.
  policy::RegisteredWebhooks registered;
  bool is_complete = true;  // false: a configuration could not be listed
  bool lacks_mutating_configuration =
      false;                      // the cluster is known to have no mutating configuration
  std::string ca_bundle_problem;  // of either configuration; see find_ca_bundle_problem()
  std::vector<std::string> missing_for_rollouts;  // as of missing_rollout_webhooks()
};

// What the selectors of all webhooks leave out is left out on purpose, and does not count.
[[nodiscard]] UnsentRules find_unsent_rules(client::ApiServer& api,
                                            const InstalledPolicy& installed,
                                            client::Deadline deadline);

// A line for each rule whose objects in a namespace with these labels the API server does not send.
[[nodiscard]] std::vector<std::string> unsent_rules_in_namespace(const policy::Policy& policy,
                                                                 const UnsentRules& unsent,
                                                                 const kube::StringMap& labels);

// Returns whether that depends on other labels than the one with the namespace's name.
[[nodiscard]] bool depends_on_namespace_labels(const policy::RegisteredWebhooks& registered);

// The JSON of a Namespace that has only the label with its name.
[[nodiscard]] std::string minimal_namespace_json(const std::string& name);

}  // namespace tempo_admission::app
