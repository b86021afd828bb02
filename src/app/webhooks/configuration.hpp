// Webhook configurations: as JSON, as YAML, and read back.
#pragma once

#include <cstddef>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "app/command.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/policy/webhooks.hpp"

namespace tempo_admission::app {

// Where the API server reaches this program, and what it does without an answer.
struct WebhookTarget {
  std::string namespace_name;
  std::string service;
  std::string ca_bundle;  // base64; empty: left out
  NoAnswer no_answer = NoAnswer::fail_open;
  bool records_events = false;
};

// The list `webhooks` of a MutatingWebhookConfiguration or a ValidatingWebhookConfiguration. Only
// validating webhooks for ConfigMaps and Secrets ever fail closed.
[[nodiscard]] nlohmann::ordered_json webhook_list(const std::vector<policy::Webhook>& webhooks,
                                                  kube::Phase phase, const WebhookTarget& target);

// A warning if client-side apply may refuse the configurations for a policy of this size in bytes,
// or the chart's ConfigMap, which holds both.
[[nodiscard]] std::optional<std::string> too_large_to_apply(
    const policy::RegisteredWebhooks& webhooks, const WebhookTarget& target,
    std::size_t policy_bytes);

// JSON as YAML in block style, as people write manifests. `value` is an object. Strings that YAML
// could read as something else are quoted.
[[nodiscard]] std::string yaml_text(const nlohmann::ordered_json& value);

inline constexpr std::size_t registered_limit_bytes = 4U << 20;

struct RegisteredConfigurations {
  policy::RegisteredWebhooks webhooks;
  std::string own_namespace;    // of the Service that they call; empty: they name none
  std::set<std::string> names;  // of all webhooks that have rules, whatever they send
};

// Ours in one configuration, as far as they send Services, ConfigMaps or Secrets.
[[nodiscard]] std::vector<policy::Webhook> webhooks_of(kube::JsonValue configuration);

// Reads webhook configurations, as `kubectl get -o yaml` or `policy webhooks` prints them. Other
// objects in the file are skipped; an error if nothing else is in it.
// Webhooks that are not named NAME.tempo-admission.io are another program's and do not count.
[[nodiscard]] Result<RegisteredConfigurations> read_registered_webhooks(const std::string& file);

// The same from text; errors name no file.
[[nodiscard]] Result<RegisteredConfigurations> parse_registered_webhooks(const std::string& text);

// One line: "tenants/overrides (validate): no webhook ...".
[[nodiscard]] std::string describe(const policy::Unsent& unsent);

// The same, but rules that have a reason in the same phases share a line.
[[nodiscard]] std::vector<std::string> describe_by_reason(const std::vector<policy::Unsent>& all);

// The names of the webhooks for workloads, the operator and Secrets that the policy needs, and that
// are not registered.
[[nodiscard]] std::vector<std::string> missing_optional_webhooks(
    const policy::Policy& policy, const RegisteredConfigurations& registered);

}  // namespace tempo_admission::app
