#include "app/installed/unsent_rules.hpp"

#include <algorithm>
#include <iterator>
#include <nlohmann/json.hpp>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "app/cluster_access.hpp"
#include "app/input_file.hpp"
#include "app/installed/ca_bundle.hpp"
#include "app/installed/installed_webhook.hpp"
#include "app/webhooks/configuration.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/client/api_server.hpp"
#include "tempo_admission/client/http_client.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/label_selector.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/assumptions.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/webhooks.hpp"

namespace tempo_admission::app {
namespace {

void remove_selector_requirements(const kube::LabelSelector& dropped,
                                  kube::LabelSelector& selector) {
  std::erase_if(selector.requirements, [&](const kube::SelectorRequirement& requirement) {
    return std::ranges::count(dropped.requirements, requirement) > 0;
  });
}

struct FetchedWebhookConfiguration {
  bool is_listed = false;  // false if the list request failed, so that nothing is known
  bool exists = false;
  std::vector<policy::Webhook> webhooks;
  std::set<std::string> names;  // of the webhooks that have rules
  std::string ca_bundle_problem;
};

FetchedWebhookConfiguration fetch_webhook_configuration(std::string_view resource,
                                                        client::ApiServer& api,
                                                        const InstalledPolicy& installed,
                                                        client::Deadline deadline) {
  FetchedWebhookConfiguration configuration;
  kube::JsonReader reader;
  const auto visit = [&](std::string_view json) -> Result<void> {
    const kube::Object candidate(reader.read({json}).value_or(kube::JsonValue()));
    if (candidate.name() != installed.registration) return {};
    configuration.exists = true;
    configuration.webhooks = webhooks_of(candidate.json());
    for (const auto& [index, webhook] : candidate.json()["webhooks"])
      if (webhook["rules"].size_hint() > 0)
        configuration.names.emplace(webhook["name"].string_or_empty());
    configuration.ca_bundle_problem = find_ca_bundle_problem(candidate, now_in_seconds());
    return {};
  };
  const auto last_response = api.list(
      collection_path({"admissionregistration.k8s.io", {}, resource}, {}), visit, deadline);
  configuration.is_listed = last_response && last_response->is_success();
  for (policy::Webhook& webhook : configuration.webhooks) {
    remove_selector_requirements(installed.webhook.namespaces, webhook.namespaces);
    remove_selector_requirements(installed.webhook.objects, webhook.objects);
  }
  return configuration;
}

// Returns one line for each rule whose objects are not sent to the webhook. The namespaceSelector
// requirements for which `is_ignored` returns true are disregarded.
std::vector<std::string> describe_rules_bypassing_webhook(const policy::Policy& policy,
                                                          policy::RegisteredWebhooks registered,
                                                          const auto& is_ignored) {
  for (auto* webhooks : {&registered.mutating, &registered.validating})
    for (policy::Webhook& webhook : *webhooks)
      std::erase_if(webhook.namespaces.requirements, is_ignored);
  std::vector<std::string> lines;
  std::set<std::string> described_rules;
  for (const policy::Unsent& unsent : unsent_requests(policy, registered))
    if (described_rules.insert(unsent.rule).second) lines.push_back(describe(unsent));
  return lines;
}

std::vector<kube::SelectorRequirement> collect_namespace_selector_requirements(
    const policy::RegisteredWebhooks& registered) {
  std::vector<kube::SelectorRequirement> requirements;
  for (const auto* webhooks : {&registered.mutating, &registered.validating})
    for (const policy::Webhook& webhook : *webhooks)
      std::ranges::copy(webhook.namespaces.requirements, std::back_inserter(requirements));
  return requirements;
}

}  // namespace

UnsentRules find_rules_bypassing_webhook(client::ApiServer& api, const InstalledPolicy& installed,
                                         client::Deadline deadline) {
  const auto mutating =
      fetch_webhook_configuration("mutatingwebhookconfigurations", api, installed, deadline);
  const auto validating =
      fetch_webhook_configuration("validatingwebhookconfigurations", api, installed, deadline);
  const policy::Policy& policy = installed.ready.policy;
  UnsentRules unsent;
  unsent.registered = webhooks_for(policy);
  if (mutating.is_listed) unsent.registered.mutating = mutating.webhooks;
  if (validating.is_listed) {
    unsent.registered.validating = validating.webhooks;
    unsent.missing_webhooks = missing_optional_webhooks(
        policy, {.webhooks = {}, .own_namespace = {}, .names = validating.names});
  }
  unsent.is_complete = mutating.is_listed && validating.is_listed;
  unsent.lacks_mutating_config = mutating.is_listed && !mutating.exists;
  unsent.ca_bundle_problem = validating.ca_bundle_problem.empty() ? mutating.ca_bundle_problem
                                                                  : validating.ca_bundle_problem;
  unsent.lines = describe_rules_bypassing_webhook(policy, unsent.registered,
                                                  policy::excludes_namespaces_by_name);
  for (const kube::SelectorRequirement& requirement :
       collect_namespace_selector_requirements(unsent.registered))
    for (const std::string& name : requirement.values)
      if (policy::excludes_namespaces_by_name(requirement) &&
          !policy::exempts_namespace(policy, name))
        unsent.left_out.insert(name);
  return unsent;
}

std::vector<std::string> describe_rules_bypassed_in_namespace(const policy::Policy& policy,
                                                              const UnsentRules& unsent,
                                                              const kube::StringMap& labels) {
  return describe_rules_bypassing_webhook(
      policy, unsent.registered, [&](const kube::SelectorRequirement& requirement) {
        return matches(kube::LabelSelector{{requirement}}, labels);
      });
}

std::string minimal_namespace_json(const std::string& name) {
  return nlohmann::json{{"metadata", {{"labels", {{policy::namespace_name_label, name}}}}}}.dump();
}

bool depends_on_namespace_labels(const policy::RegisteredWebhooks& registered) {
  return std::ranges::any_of(collect_namespace_selector_requirements(registered),
                             [](const kube::SelectorRequirement& requirement) {
                               return requirement.key != policy::namespace_name_label;
                             });
}

}  // namespace tempo_admission::app
