#include <optional>
#include <utility>

#include "policy/webhooks/rule_needs.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/policy/webhooks.hpp"

namespace tempo_admission::policy {
namespace {

void widen(RuleNeeds& sum, const RuleNeeds& needs) {
  sum.operations |= needs.operations;
  sum.namespaces = unite(sum.namespaces, needs.namespaces);
  sum.labels = unite(sum.labels, needs.labels);
  sum.keys.insert(needs.keys.begin(), needs.keys.end());
}

Webhook webhook_for(const RuleNeeds& needs) {
  const auto& form = *needs.webhook;
  Webhook webhook{.name = needs.webhook_name,
                  .resource = form.resource,
                  .operations = needs.operations,
                  .namespaces = selector_for({{namespace_name_label, needs.namespaces}}),
                  .objects = selector_for(needs.labels),
                  .conditions = needs.conditions,
                  .may_fail_closed = form.may_fail_closed,
                  .only_validates = form.only_validates,
                  .group = std::string(needs.group)};
  if (needs.keys.empty()) return webhook;
  if (auto expression = key_condition(needs.keys))
    webhook.conditions.push_back({form.condition, *std::move(expression)});
  return webhook;
}

}  // namespace

std::vector<Webhook> webhooks_for(const Policy& policy) {
  auto rules = needs_of(policy.model());
  for (auto& needs : needs_of_rollouts(policy.model())) rules.push_back(std::move(needs));
  std::vector<Webhook> webhooks;
  auto names = webhook_names();
  for (const auto& needs : rules)
    if (!is_one_of(needs.webhook_name, names)) names.push_back(needs.webhook_name);
  for (const auto& name : names) {
    std::optional<RuleNeeds> sum;
    for (const auto& needs : rules) {
      if (needs.webhook_name != name) continue;
      if (sum)
        widen(*sum, needs);
      else
        sum = needs;
    }
    if (!sum) continue;
    webhooks.push_back(webhook_for(*sum));
    const bool is_for_config = sum->webhook == &kind_of(TextFormat::config).webhook;
    if (is_for_config && policy.model().has_strict_updates) webhooks.back().may_fail_closed = true;
  }
  return webhooks;
}

}  // namespace tempo_admission::policy
