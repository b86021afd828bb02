#include <algorithm>
#include <cstddef>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "policy/webhooks/key_condition.hpp"
#include "policy/webhooks/rule_needs.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/policy/webhooks.hpp"

namespace tempo_admission::policy {
namespace {

// The API server parses at most 100,000 characters of CEL. Without the condition it sends more,
// which does no harm, because no mutating webhook fails closed.
constexpr std::size_t max_merged_bytes = 64U << 10;

// Those of the presets come first, and then the rules' own by their names.
std::vector<Webhook> in_written_order(std::map<std::string, Webhook> by_name) {
  std::vector<Webhook> all;
  for (const std::string& name : webhook_names())
    if (auto found = by_name.extract(name)) all.push_back(std::move(found.mapped()));
  for (auto& [name, webhook] : by_name) all.push_back(std::move(webhook));
  return all;
}

// The API server calls mutating webhooks one after the other, and again if one has changed the
// object. So that the waits for a hanging server do not add up with each rule, one webhook takes
// the place of all for a resource as soon as a rule has one of its own.
void merge_if_any_is_own(const Model& model, const std::string& resource,
                         std::map<std::string, Webhook>& mutating) {
  const std::vector<std::string> of_presets = webhook_names();
  std::vector<Webhook> merged;
  for (const auto& [name, webhook] : mutating)
    if (webhook.resource == resource) merged.push_back(webhook);
  if (std::ranges::all_of(merged,
                          [&](const Webhook& one) { return is_one_of(one.name, of_presets); }))
    return;
  for (const Webhook& one : merged) mutating.erase(one.name);
  Webhook& all = mutating[resource + ".tempo-admission.io"];
  all = {.name = resource + ".tempo-admission.io",
         .resource = resource,
         .operations = {},
         .namespaces = judged_namespaces(model),
         .objects = {},
         .conditions = {any_of_condition(merged)}};
  if (all.conditions.front().expression.size() > max_merged_bytes) all.conditions.clear();
  for (const auto operation : {kube::Operation::create, kube::Operation::update})
    all.operations.set(static_cast<std::size_t>(operation));
}

}  // namespace

RegisteredWebhooks webhooks_for(const Policy& policy) {
  std::map<std::string, Webhook> mutating;
  std::map<std::string, Webhook> validating;
  for (const RuleNeeds& needs : needs_of(policy.model())) {
    validating.emplace(needs.sent_by.name, needs.sent_by);
    if (!needs.form->only_validates) mutating.emplace(needs.sent_by.name, needs.sent_by);
  }
  for (const Webhook& webhook : webhooks_for_rollouts(policy.model()))
    validating.emplace(webhook.name, webhook);
  for (const char* resource : {"services", "configmaps"})
    merge_if_any_is_own(policy.model(), resource, mutating);
  return {in_written_order(std::move(mutating)), in_written_order(std::move(validating))};
}

}  // namespace tempo_admission::policy
