#include "app/webhooks/configuration.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <span>
#include <string_view>

#include "app/input_file.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/check/json_conversion.hpp"
#include "tempo_admission/policy/helm_releases.hpp"
#include "tempo_admission/yaml/document.hpp"

namespace tempo_admission::app {
namespace {

using kube::JsonValue;

constexpr yaml::Limits yaml_limits{
    .max_bytes = registered_limit_bytes, .max_nodes = 400'000, .max_depth = 100};

std::string text_at(JsonValue object, std::string_view key) {
  return std::string(object[key].string_or_empty());
}

// True if the list has the word, or "*".
bool lists(JsonValue list, std::string_view word) {
  if (!list.is(kube::JsonType::array)) return false;
  for (const auto& [index, item] : list)
    if (item.string() == word || item.string() == "*") return true;
  return false;
}

bool is_about(JsonValue rule, std::string_view resource) {
  return lists(rule["apiGroups"], "") && lists(rule["apiVersions"], "v1") &&
         (lists(rule["resources"], resource) || lists(rule["resources"], "*/*")) &&
         is_one_of(text_at(rule, "scope"), {"", "*", "Namespaced"});
}

policy::Webhook webhook_in(JsonValue json, const char* resource) {
  policy::Webhook webhook;
  webhook.name = text_at(json, "name");
  webhook.resource = resource;
  for (const auto& [index, rule] : json["rules"])
    for (const auto operation :
         {kube::Operation::create, kube::Operation::update, kube::Operation::remove})
      if (is_about(rule, resource) && lists(rule["operations"], to_string(operation)))
        webhook.operations.set(static_cast<std::size_t>(operation));
  webhook.namespaces = kube::read_label_selector(json["namespaceSelector"]);
  webhook.objects = kube::read_label_selector(json["objectSelector"]);
  const JsonValue conditions = json["matchConditions"];
  for (const auto& [index, condition] : conditions)
    webhook.conditions.push_back({text_at(condition, "name"), text_at(condition, "expression")});
  // A scalar in place of the list is a condition that nobody understands.
  if (conditions.is(kube::JsonType::string) || conditions.is(kube::JsonType::number) ||
      conditions.boolean())
    webhook.conditions.emplace_back();
  return webhook;
}

bool is_ours(JsonValue webhook) {
  return text_at(webhook, "name").ends_with(".tempo-admission.io");
}

// Returns false if the object is not a configuration.
bool add_configuration(JsonValue object, RegisteredConfigurations& found) {
  const bool is_mutating = text_at(object, "kind") == "MutatingWebhookConfiguration";
  if (!is_mutating && text_at(object, "kind") != "ValidatingWebhookConfiguration") return false;
  auto& webhooks = is_mutating ? found.webhooks.mutating : found.webhooks.validating;
  for (const auto& [index, json] : object["webhooks"]) {
    if (!is_ours(json)) continue;
    if (json["rules"].size_hint() > 0) found.names.insert(text_at(json, "name"));
    if (found.own_namespace.empty())
      found.own_namespace = text_at(json["clientConfig"]["service"], "namespace");
  }
  std::ranges::move(webhooks_of(object), std::back_inserter(webhooks));
  return true;
}

std::string rule_of(const policy::Unsent& unsent) {
  return std::string(unsent.section) + '/' + unsent.rule;
}

// "(mutate, validate): why", with each phase in which the rule has this reason.
std::string phases_and_reason(const policy::Unsent& unsent, std::span<const policy::Unsent> all) {
  std::vector<std::string> phases;
  for (const policy::Unsent& one : all)
    if (one.why == unsent.why && rule_of(one) == rule_of(unsent))
      add_once(phases, std::string(to_string(one.phase)));
  return '(' + joined(phases) + "): " + unsent.why;
}

}  // namespace

std::vector<policy::Webhook> webhooks_of(JsonValue configuration) {
  std::vector<policy::Webhook> webhooks;
  for (const auto& [index, json] : configuration["webhooks"])
    for (const char* resource : {"services", "configmaps", "secrets"})
      if (auto webhook = webhook_in(json, resource); is_ours(json) && webhook.operations.any())
        webhooks.push_back(std::move(webhook));
  return webhooks;
}

Result<RegisteredConfigurations> parse_registered_webhooks(const std::string& text) {
  const auto documents = yaml::read_all(text, yaml_limits);
  if (!documents) return failure(documents.error().message);
  RegisteredConfigurations found;
  bool has_any = false;
  // Reading the YAML has bounded the work.
  kube::JsonReader reader({.max_depth = 2 * yaml_limits.max_depth, .max_values = SIZE_MAX});
  for (const auto& document : *documents) {
    if (!document.root()) continue;
    const auto value = check::value_of(document.root());
    if (!value) return failure(value.error().message);
    const auto object = reader.read({check::json_text(*value)});
    if (!object) return tl::unexpected(object.error());
    has_any |= add_configuration(*object, found);
    if (text_at(*object, "kind").ends_with("List"))
      for (const auto& [index, item] : (*object)["items"])
        has_any |= add_configuration(item, found);
  }
  if (!has_any)
    return failure(
        "expected a MutatingWebhookConfiguration or a ValidatingWebhookConfiguration, found none");
  return found;
}

Result<RegisteredConfigurations> read_registered_webhooks(const std::string& file) {
  const auto text = read_input(file, registered_limit_bytes);
  if (!text) return tl::unexpected(text.error());
  auto found = parse_registered_webhooks(*text);
  if (!found) return failure(file + ": " + found.error().message);
  return found;
}

std::string describe(const policy::Unsent& unsent) {
  return rule_of(unsent) + ' ' + phases_and_reason(unsent, {&unsent, 1});
}

std::vector<std::string> describe_by_reason(const std::vector<policy::Unsent>& all) {
  std::vector<std::string> reasons;  // in the policy's order
  std::map<std::string, std::vector<std::string>> rules_with;
  for (const policy::Unsent& one : all) {
    const std::string reason = phases_and_reason(one, all);
    add_once(reasons, reason);
    add_once(rules_with[reason], rule_of(one));
  }
  std::vector<std::string> lines;
  lines.reserve(reasons.size());
  for (const std::string& reason : reasons)
    lines.push_back(joined(rules_with[reason]) + ' ' + reason);
  return lines;
}

std::vector<std::string> missing_optional_webhooks(const policy::Policy& policy,
                                                   const RegisteredConfigurations& registered) {
  std::vector<std::string> missing;
  // No object goes unchecked without the webhook for releases.
  for (const policy::Webhook& webhook : policy::webhooks_for(policy).validating)
    if (is_optional(webhook) && webhook.name != policy::releases_webhook &&
        !registered.names.contains(webhook.name))
      missing.push_back(webhook.name);
  return missing;
}

}  // namespace tempo_admission::app
