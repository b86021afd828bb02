#include <algorithm>
#include <cstddef>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "policy/webhooks/key_condition.hpp"
#include "policy/webhooks/merged_condition.hpp"
#include "policy/webhooks/rule_needs.hpp"
#include "policy/webhooks/selection.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/policy/webhooks.hpp"

namespace tempo_admission::policy {
namespace {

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
void add_mutating(const Model& model, const std::string& resource, std::vector<RuleNeeds> all,
                  std::map<std::string, Webhook>& mutating) {
  std::erase_if(all, [&](const RuleNeeds& needs) {
    return needs.exact.resource != resource || needs.selection.form->only_validates ||
           needs.sent_by.name == unlabelled_webhook;
  });
  const std::vector<std::string> of_presets = webhook_names();
  if (std::ranges::all_of(
          all, [&](const RuleNeeds& needs) { return is_one_of(needs.sent_by.name, of_presets); })) {
    for (const RuleNeeds& needs : all) mutating.emplace(needs.sent_by.name, needs.sent_by);
    return;
  }
  Webhook& merged = mutating[resource + ".tempo-admission.io"];
  merged = {.name = resource + ".tempo-admission.io",
            .resource = resource,
            .operations = {},
            .namespaces = judged_namespaces(model),
            .objects = {},
            .conditions = {merged_condition(all)}};
  for (const auto operation : {kube::Operation::create, kube::Operation::update})
    merged.operations.set(static_cast<std::size_t>(operation));
}

// Lets a write that changes nothing pass during an outage. With many webhooks, this does nothing,
// because a condition in each would make the configuration too large for a client-side apply.
void leave_out_unchanged_writes(std::map<std::string, Webhook>& validating) {
  constexpr std::size_t max_webhooks = 50;
  if (validating.size() > max_webhooks) return;
  for (auto& [name, webhook] : validating)
    if (webhook.may_fail_closed) webhook.conditions.push_back(change_condition());
}

}  // namespace

RegisteredWebhooks webhooks_for(const Policy& policy) {
  std::map<std::string, Webhook> mutating;
  std::map<std::string, Webhook> validating;
  const std::vector<RuleNeeds> all = needs_of(policy.model());
  for (const RuleNeeds& needs : all) validating.emplace(needs.sent_by.name, needs.sent_by);
  leave_out_unchanged_writes(validating);
  for (const Webhook& webhook : webhooks_for_rollouts(policy.model()))
    validating.emplace(webhook.name, webhook);
  if (const auto webhook = webhook_for_releases(policy))
    validating.emplace(webhook->name, *webhook);
  for (const char* resource : {"services", "configmaps"})
    add_mutating(policy.model(), resource, all, mutating);
  if (const auto unlabelled = validating.find(unlabelled_webhook); unlabelled != validating.end())
    mutating.insert(*unlabelled);
  return {in_written_order(std::move(mutating)), in_written_order(std::move(validating))};
}

}  // namespace tempo_admission::policy
