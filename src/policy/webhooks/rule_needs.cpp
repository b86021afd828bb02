#include "policy/webhooks/rule_needs.hpp"

#include <algorithm>

#include "policy/judge/unlabelled.hpp"
#include "policy/model/service_rule.hpp"
#include "tempo_admission/policy/rollouts.hpp"

namespace tempo_admission::policy {
namespace {

constexpr WebhookForm for_services{.name = "services.tempo-admission.io",
                                   .resource = "services",
                                   .condition = "",
                                   .needs_both_phases = true};

// The API server tests every ConfigMap for it, so once is enough. It never fails closed.
constexpr WebhookForm for_unlabelled{.name = "unlabelled.tempo-admission.io",
                                     .resource = "configmaps",
                                     .condition = "has-files",
                                     .only_validates = true};

// Neither ever fails closed: a rollout must not depend on this program.
constexpr WebhookForm for_workloads{.name = "workloads.tempo-admission.io",
                                    .resource = "",
                                    .condition = "",
                                    .only_validates = true};
constexpr WebhookForm for_operator{
    .name = "operator.tempo-admission.io", .resource = "", .condition = "", .only_validates = true};

// The charts label memcached and the gateway as they label Tempo, and neither has this flag.
constexpr const char* runs_tempo =
    "object.spec.template.spec.containers.exists(c,\n"
    "  (c.?command.orValue([]) + c.?args.orValue([])).exists(a, a.contains('config.file')))";
// Scaling and restarts do not even wait for an answer.
constexpr const char* changes_pods =
    "oldObject == null || object.spec.template.spec != oldObject.spec.template.spec";

// Of scaling, only the first pods and a deleted claim are reviewed.
constexpr const char* restarts_pods =
    "oldObject == null || object.spec.template != oldObject.spec.template ||\n"
    "(oldObject.spec.?replicas.orValue(1) == 0 && object.spec.?replicas.orValue(1) > 0) ||\n"
    "(object.spec.?replicas.orValue(1) < oldObject.spec.?replicas.orValue(1) &&\n"
    "  object.spec.?persistentVolumeClaimRetentionPolicy.?whenScaled.orValue('') == 'Delete')";

std::string by_chart_name(std::string name) {
  return name.insert(name.find('.'), "-by-chart");
}

bool is_literal(const std::string& glob) {
  return glob.find_first_of("*?") == glob.npos;
}

// A name that cannot be a label's value cannot be a namespace's either.
std::set<std::string> names_in(const Globs& globs) {
  std::set<std::string> names;
  for (const auto& glob : globs)
    if (is_literal(glob) && kube::check_label_value(glob)) names.insert(glob);
  return names;
}

LabelDomain namespaces_of(const Model& model, const ObjectFilter& filter) {
  auto judged = all_but(names_in(model.exempt.namespaces));
  const auto& wanted = filter.namespaces;
  if (wanted.empty() || !std::ranges::all_of(wanted, is_literal)) return judged;
  return intersect(only(names_in(wanted)), judged);
}

// A rule for new Services puts back what an update strips.
std::bitset<kube::operation_count> operations_of(const ServiceRule& rule) {
  auto operations = rule.filter.operations;
  operations.set(static_cast<std::size_t>(kube::Operation::update));
  if (rule.makes_demands()) operations.set(static_cast<std::size_t>(kube::Operation::create));
  return operations;
}

std::bitset<kube::operation_count> operations_of(const TextRule& rule) {
  auto operations = rule.filter.operations;
  if (!judges_deletion(rule)) operations.reset(static_cast<std::size_t>(kube::Operation::remove));
  return operations;
}

bool can_select(const RuleNeeds& needs) {
  return needs.operations.any() && !needs.namespaces.empty() &&
         std::ranges::none_of(needs.labels, [](const auto& label) { return label.second.empty(); });
}

// The same for the objects that fail the last requirement, which is about the name label.
RuleNeeds without_the_name_label(RuleNeeds needs, kube::LabelSelector selector) {
  selector.requirements.back().op = kube::SelectorOperator::not_in;
  needs.labels = domains_of(selector);
  return needs;
}

// A selector cannot say "this label or that one", so these objects get a webhook of their own.
RuleNeeds by_chart(const RuleNeeds& labelled, const ObjectFilter& filter) {
  auto selector = filter.selector;
  selector.requirements.insert(selector.requirements.begin(),
                               {std::string(helm_chart_label), kube::SelectorOperator::exists, {}});
  auto needs = without_the_name_label(labelled, std::move(selector));
  needs.webhook_name = by_chart_name(needs.webhook_name);
  needs.conditions = {chart_condition(filter.tempo_charts)};
  return needs;
}

// Widening the common webhook instead would also send the overrides of Loki and Mimir, and fail
// closed for them.
RuleNeeds by_name(RuleNeeds needs, const Rule& rule) {
  needs.webhook_name = rule.name + ".by-name.tempo-admission.io";
  needs.conditions = {name_condition(rule.filter.names)};
  return needs;
}

RuleNeeds unlabelled(const RuleNeeds& labelled, const ObjectFilter& filter) {
  auto needs = without_the_name_label(labelled, filter.selector);
  needs.webhook = &for_unlabelled;
  needs.webhook_name = for_unlabelled.name;
  needs.operations.reset(static_cast<std::size_t>(kube::Operation::remove));
  needs.conditions = unlabelled_conditions(filter.tempo_charts);
  return needs;
}

}  // namespace

std::vector<std::string> webhook_names() {
  std::vector<std::string> labelled{for_services.name};
  for (const TextKind& kind : text_kinds) labelled.emplace_back(kind.webhook.name);
  for (const TextKind& kind : text_kinds)
    if (kind.secrets_webhook.name != nullptr) labelled.emplace_back(kind.secrets_webhook.name);
  auto all = labelled;
  for (const auto& name : labelled) all.push_back(by_chart_name(name));
  all.insert(all.end(), {for_unlabelled.name, for_workloads.name, by_chart_name(for_workloads.name),
                         for_operator.name});
  return all;
}

std::vector<RuleNeeds> needs_of(const Model& model) {
  std::vector<RuleNeeds> all;
  const auto add = [&](const auto& rule, std::string_view section, const WebhookForm& webhook,
                       std::bitset<kube::operation_count> operations, DataKeys keys) {
    RuleNeeds needs{.rule = rule.name,
                    .section = section,
                    .webhook = &webhook,
                    .webhook_name = webhook.name,
                    .operations = operations,
                    .namespaces = namespaces_of(model, rule.filter),
                    .namespace_globs = rule.filter.namespaces,
                    .labels = domains_of(rule.filter.selector),
                    .keys = std::move(keys)};
    all.push_back(needs);
    if (!rule.filter.tempo_charts.empty()) all.push_back(by_chart(needs, rule.filter));
    return needs;
  };
  for (const auto& rule : model.services)
    if (rule.mode != Mode::off) add(rule, "services", for_services, operations_of(rule), {});
  for (const auto& rule : model.texts) {
    if (rule.mode == Mode::off) continue;
    const TextKind& kind = kind_of(rule.format);
    const auto keys = data_keys_for(rule.keys);
    const auto needs = add(rule, kind.section, kind.webhook, operations_of(rule), keys);
    if (rule.filter.is_by_name) all.back() = by_name(needs, rule);
    if (takes_unlabelled(model, rule)) all.push_back(unlabelled(needs, rule.filter));
    if (rule.wants_secrets)
      add(rule, kind.section, kind.secrets_webhook, operations_of(rule), keys);
  }
  std::erase_if(all, [](const RuleNeeds& needs) { return !can_select(needs); });
  return all;
}

std::vector<RuleNeeds> needs_of_rollouts(const Model& model) {
  std::vector<RuleNeeds> all;
  for (const RolloutRule& rule : model.rollouts) {
    const WebhookForm& form = rule.group == workload_group ? for_workloads : for_operator;
    all.push_back({.rule = rule.name,
                   .section = "rollouts",
                   .webhook = &form,
                   .webhook_name = form.name,
                   .operations = rule.filter.operations,
                   .namespaces = namespaces_of(model, rule.filter),
                   .namespace_globs = {},
                   .labels = domains_of(rule.filter.selector),
                   .keys = {},
                   .group = rule.group});
    if (!rule.filter.tempo_charts.empty()) all.push_back(by_chart(all.back(), rule.filter));
  }
  for (RuleNeeds& needs : all)
    if (needs.group == workload_group)
      needs.conditions.insert(
          needs.conditions.end(),
          {{"runs-tempo", runs_tempo},
           {"changes-pods", model.has_strict_updates ? restarts_pods : changes_pods}});
  return all;
}

}  // namespace tempo_admission::policy
