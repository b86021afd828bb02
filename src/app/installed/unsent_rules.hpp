// Finds the rules of the installed policy whose objects the API server does not send to the
// webhook, by comparing the policy with the registered webhook configurations.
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
  // One line for each policy rule that selects objects which the API server does not send to the
  // webhook. Namespaces that are excluded by name are reported in `left_out` instead.
  std::vector<std::string> lines;
  // The namespaces that a webhook's selector excludes by name, although the policy does not exempt
  // them. GKE Autopilot adds such exclusions.
  std::set<std::string> left_out;
  // The registered webhooks. A configuration that could not be listed is assumed to match the
  // policy.
  policy::RegisteredWebhooks registered;
  bool is_complete = true;             // false if a configuration could not be listed
  bool lacks_mutating_config = false;  // true only if it is known not to exist
  std::string ca_bundle_problem;       // in either configuration; see find_ca_bundle_problem()
  // The names of the missing webhooks for workloads, tempo-operator resources and Secrets: the
  // policy needs them, but they are not registered.
  std::vector<std::string> missing_webhooks;
};

// Compares the policy with the registered webhooks. An exclusion that the selectors of all webhooks
// share is assumed to be intentional, and is not reported.
[[nodiscard]] UnsentRules find_rules_bypassing_webhook(client::ApiServer& api,
                                                       const InstalledPolicy& installed,
                                                       client::Deadline deadline);

// Returns one line for each policy rule whose objects, in a namespace with `labels`, would not be
// sent to the webhook.
[[nodiscard]] std::vector<std::string> describe_rules_bypassed_in_namespace(
    const policy::Policy& policy, const UnsentRules& unsent, const kube::StringMap& labels);

// Returns whether any namespaceSelector tests a label other than kubernetes.io/metadata.name.
[[nodiscard]] bool depends_on_namespace_labels(const policy::RegisteredWebhooks& registered);

// Returns the JSON of a Namespace whose only label is kubernetes.io/metadata.name.
[[nodiscard]] std::string minimal_namespace_json(const std::string& name);

}  // namespace tempo_admission::app
