#include "app/webhooks/configuration.hpp"

#include <algorithm>
#include <string_view>

#include "tempo_admission/base/words.hpp"
#include "tempo_admission/policy/rollouts.hpp"

namespace tempo_admission::app {
namespace {

using OrderedJson = nlohmann::ordered_json;

constexpr int port = 443;
constexpr int timeout_seconds = 10;
// The API server gives a write 34 s in all, and may call several mutating webhooks twice each.
constexpr int mutating_timeout_seconds = 3;

OrderedJson selector_json(const kube::LabelSelector& selector) {
  OrderedJson labels = OrderedJson::object();
  OrderedJson expressions = OrderedJson::array();
  for (const auto& [key, op, values] : selector.requirements) {
    if (op == kube::SelectorOperator::in && values.size() == 1 && !labels.contains(key)) {
      labels[key] = values.front();
      continue;
    }
    OrderedJson expression = {{"key", key}, {"operator", policy::operator_name(op)}};
    if (!values.empty()) expression["values"] = values;
    expressions.push_back(std::move(expression));
  }
  OrderedJson json = OrderedJson::object();
  if (!labels.empty()) json["matchLabels"] = std::move(labels);
  if (!expressions.empty()) json["matchExpressions"] = std::move(expressions);
  return json;
}

OrderedJson rules_json(const policy::Webhook& webhook) {
  OrderedJson operations = OrderedJson::array();
  for (std::size_t i = 0; i < webhook.operations.size(); ++i)
    if (webhook.operations.test(i))
      operations.push_back(kube::to_string(static_cast<kube::Operation>(i)));
  std::string_view version = "v1";
  OrderedJson resources = OrderedJson::array();
  if (webhook.group.empty()) resources.push_back(webhook.resource);
  for (const policy::RolloutKind& kind : policy::rollout_kinds) {
    if (kind.group != webhook.group) continue;
    version = kind.version;
    resources.push_back(kind.resource);
  }
  return OrderedJson::array({{{"apiGroups", OrderedJson::array({webhook.group})},
                              {"apiVersions", OrderedJson::array({version})},
                              {"resources", std::move(resources)},
                              {"operations", std::move(operations)},
                              {"scope", "Namespaced"}}});
}

OrderedJson client_json(kube::Phase phase, const WebhookTarget& target) {
  OrderedJson client = {{"service",
                         {{"name", target.service},
                          {"namespace", target.namespace_name},
                          {"port", port},
                          {"path", "/" + std::string(to_string(phase))}}}};
  if (!target.ca_bundle.empty()) client["caBundle"] = target.ca_bundle;
  return client;
}

OrderedJson webhook_json(const policy::Webhook& webhook, kube::Phase phase,
                         const WebhookTarget& target) {
  const bool closed = target.no_answer == NoAnswer::fail_closed && webhook.may_fail_closed &&
                      phase == kube::Phase::validate;
  OrderedJson json = {{"name", webhook.name},
                      {"clientConfig", client_json(phase, target)},
                      {"admissionReviewVersions", OrderedJson::array({"v1"})},
                      {"failurePolicy", closed ? "Fail" : "Ignore"},
                      {"matchPolicy", "Equivalent"}};
  if (phase == kube::Phase::mutate) json["reinvocationPolicy"] = "IfNeeded";
  json["sideEffects"] = target.records_events ? "NoneOnDryRun" : "None";
  json["timeoutSeconds"] =
      phase == kube::Phase::mutate ? mutating_timeout_seconds : timeout_seconds;
  json["rules"] = rules_json(webhook);
  json["namespaceSelector"] = selector_json(webhook.namespaces);
  json["objectSelector"] = selector_json(webhook.objects);
  for (const auto& [name, expression] : webhook.conditions)
    json["matchConditions"].push_back({{"name", name}, {"expression", expression}});
  return json;
}

}  // namespace

OrderedJson webhook_list(const std::vector<policy::Webhook>& webhooks, kube::Phase phase,
                         const WebhookTarget& target) {
  OrderedJson list = OrderedJson::array();
  for (const auto& webhook : webhooks) list.push_back(webhook_json(webhook, phase, target));
  return list;
}

// Client-side apply copies the whole object into an annotation, and Go escapes each & as \u0026.
std::optional<std::string> too_large_to_apply(const policy::RegisteredWebhooks& webhooks,
                                              const WebhookTarget& target,
                                              std::size_t policy_bytes) {
  constexpr std::size_t annotations_limit_bytes = 256U << 10;
  const std::string json = webhook_list(webhooks.validating, kube::Phase::validate, target).dump() +
                           webhook_list(webhooks.mutating, kube::Phase::mutate, target).dump();
  const auto ampersands = static_cast<std::size_t>(std::ranges::count(json, '&'));
  const std::size_t bytes = json.size() + 5 * ampersands + policy_bytes;
  if (bytes <= annotations_limit_bytes) return std::nullopt;
  return "the policy and its " + counted(webhooks.validating.size(), "webhook") + " take " +
         std::to_string(bytes >> 10U) +
         " KiB, and kubectl apply and Argo CD may refuse more than 256 KiB; let rules differ only "
         "in their namespaces, names or one label, so that they share a webhook";
}

}  // namespace tempo_admission::app
