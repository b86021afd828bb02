#include "policy/webhooks/rule_needs.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <utility>

#include "policy/judge/unlabelled.hpp"
#include "policy/model/service_rule.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/words.hpp"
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
constexpr const char* for_workloads = "workloads.tempo-admission.io";
constexpr const char* for_operator = "operator.tempo-admission.io";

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

using Operations = std::bitset<kube::operation_count>;
using kube::SelectorOperator;
using kube::SelectorRequirement;

constexpr Operations only_operation(kube::Operation operation) {
  return 1U << static_cast<unsigned>(operation);
}

const Operations creates_and_updates =
    only_operation(kube::Operation::create) | only_operation(kube::Operation::update);

std::string by_chart_name(std::string name) {
  return name.insert(name.rfind(".tempo-admission.io"), "-by-chart");
}

// A rule's name may have characters that a webhook's may not.
std::string own_webhook_name(const Rule& rule, const WebhookForm& form) {
  std::string name;
  for (const char c : rule.name) name += c == '_' ? "--" : c == '.' ? "---" : std::string(1, c);
  const bool is_for_secrets = form.resource == std::string_view("secrets");
  return name +
         (is_for_secrets           ? ".secrets"
          : rule.filter.is_by_name ? ".by-name"
                                   : ".rule") +
         ".tempo-admission.io";
}

bool restricts(const Globs& globs) {
  return !globs.empty() && !is_one_of("*", globs);
}

bool is_plain_namespace(const std::string& glob) {
  return glob.size() <= 63 && has_dns_label_form(glob);
}

std::vector<std::string> sorted_set(const std::vector<std::string>& values) {
  const std::set<std::string> all(values.begin(), values.end());
  return {all.begin(), all.end()};
}

// The order in which the chart can write them too.
kube::LabelSelector in_order(std::vector<SelectorRequirement> requirements) {
  std::map<std::string, SelectorRequirement> by_text;
  for (SelectorRequirement& one : requirements) {
    one.values = sorted_set(one.values);
    by_text.emplace(
        one.key + ' ' + std::string(operator_name(one.op)) + ' ' + joined(one.values, ","), one);
  }
  kube::LabelSelector selector;
  for (auto& [text, one] : by_text) selector.requirements.push_back(std::move(one));
  return selector;
}

// A skipped value that is no glob can be left out by the selector.
std::vector<SelectorRequirement> labels_of(const ObjectFilter& filter) {
  std::vector<SelectorRequirement> all = filter.selector.requirements;
  for (const auto& [key, globs] : filter.skip_when_label) {
    SelectorRequirement not_skipped{key, SelectorOperator::not_in, {}};
    for (const std::string& glob : globs)
      if (kube::check_label_value(glob)) not_skipped.values.push_back(glob);
    if (!not_skipped.values.empty()) all.push_back(std::move(not_skipped));
  }
  return all;
}

// The same webhook for the objects that lack the name label, of which `wanted` is the requirement.
Webhook without_the_name_label(Webhook webhook, SelectorRequirement wanted) {
  wanted.values = sorted_set(wanted.values);
  std::ranges::find(webhook.objects.requirements, wanted)->op = SelectorOperator::not_in;
  webhook.objects = in_order(std::move(webhook.objects.requirements));
  return webhook;
}

// A selector cannot say "this label or that one", so these objects get a webhook of their own.
Webhook by_chart(Webhook webhook, const SelectorRequirement& wanted,
                 const std::vector<kube::ChartRange>& charts) {
  webhook.name = by_chart_name(webhook.name);
  webhook.objects.requirements.push_back(
      {std::string(helm_chart_label), SelectorOperator::exists, {}});
  webhook.conditions.insert(webhook.conditions.begin(), chart_condition(charts));
  return without_the_name_label(std::move(webhook), wanted);
}

void ask_for_keys(const DataKeys& keys, const WebhookForm& form, Webhook& webhook) {
  if (auto expression = keys.empty() ? std::nullopt : key_condition(keys))
    webhook.conditions.push_back({form.condition, *std::move(expression)});
}

// `exact` and `required` judge every write, and a rule for new Services puts back what an update
// strips.
Operations operations_of(const ServiceRule& rule) {
  if (rule.makes_demands()) return creates_and_updates;
  return rule.filter.operations | only_operation(kube::Operation::update);
}

Operations operations_of(const TextRule& rule) {
  return judges_deletion(rule) ? rule.filter.operations
                               : rule.filter.operations & creates_and_updates;
}

// One rule, as far as one resource is concerned.
struct Selection {
  const Rule& rule;
  std::string_view section;
  const WebhookForm& form;
  Operations operations;
  DataKeys keys = {};
  bool may_fail_closed = false;
};

std::vector<Selection> selections_of(const Model& model) {
  std::vector<Selection> all;
  for (const ServiceRule& rule : model.services)
    if (rule.mode != Mode::off)
      all.push_back({rule, "services", for_services, operations_of(rule)});
  for (const TextRule& rule : model.texts) {
    if (rule.mode == Mode::off) continue;
    const TextKind& kind = kind_of(rule.format);
    const DataKeys keys = data_keys_for(rule.keys);
    const bool may_close = kind.webhook.may_fail_closed || model.has_strict_updates;
    all.push_back({rule, kind.section, kind.webhook, operations_of(rule), keys,
                   may_close && rule.mode == Mode::enforce});
    if (rule.wants_secrets)
      all.push_back({rule, kind.section, kind.secrets_webhook, operations_of(rule), keys});
  }
  return all;
}

SelectorRequirement label_of_form(const WebhookForm& form) {
  return {form.label, SelectorOperator::in, {form.label_value}};
}

DataKeys keys_of_form(const WebhookForm& form) {
  return form.key == nullptr ? DataKeys() : data_keys_for({form.key});
}

Webhook webhook_of_presets(const Model& model, const WebhookForm& form) {
  Webhook webhook{.name = form.name,
                  .resource = form.resource,
                  .operations = creates_and_updates,
                  .namespaces = judged_namespaces(model),
                  .objects = {{label_of_form(form)}},
                  .conditions = {}};
  ask_for_keys(keys_of_form(form), form, webhook);
  return webhook;
}

// Namespaces go into the selector if they are plain names, and into a condition otherwise.
void ask_for_namespaces(const Model& model, const Globs& wanted, Webhook& webhook) {
  if (!restricts(wanted)) return;
  if (!std::ranges::all_of(wanted, is_plain_namespace))
    return webhook.conditions.push_back(namespace_condition(wanted));
  std::vector<std::string> names = sorted_set(wanted);
  std::erase_if(names, [&](const auto& name) { return is_one_of(name, model.exempt.namespaces); });
  if (names.empty()) webhook.operations.reset();
  webhook.namespaces = {{{namespace_name_label, SelectorOperator::in, std::move(names)}}};
}

// It has no operations if it would send nothing.
Webhook exact_webhook(const Model& model, const Selection& selection) {
  const ObjectFilter& filter = selection.rule.filter;
  Webhook webhook{.name = own_webhook_name(selection.rule, selection.form),
                  .resource = selection.form.resource,
                  .operations = selection.operations,
                  .namespaces = judged_namespaces(model),
                  .objects = in_order(labels_of(filter)),
                  .conditions = {},
                  .may_fail_closed = selection.may_fail_closed};
  if (restricts(filter.names))
    webhook.conditions.push_back(selection.keys.empty() ? service_name_condition(filter.names)
                                                        : name_condition(filter.names));
  ask_for_namespaces(model, filter.namespaces, webhook);
  if (filter.chart) webhook.conditions.push_back(own_chart_condition(*filter.chart));
  ask_for_keys(selection.keys, selection.form, webhook);
  return webhook;
}

bool is_within_presets(const Selection& selection, const Webhook& exact) {
  return std::ranges::count(exact.objects.requirements, label_of_form(selection.form)) > 0 &&
         std::ranges::includes(keys_of_form(selection.form), selection.keys) &&
         (exact.operations & ~creates_and_updates).none();
}

bool selects_all_of_presets(const Selection& selection, const Webhook& exact) {
  const ObjectFilter& filter = selection.rule.filter;
  return is_within_presets(selection, exact) && exact.objects.requirements.size() == 1 &&
         exact.operations == creates_and_updates && !restricts(filter.namespaces) &&
         !restricts(filter.names) && !filter.chart;
}

// Adds the needs of one selection, given the forms of the presets' webhooks that may fail closed.
void add_needs(const Model& model, const Selection& selection,
               const std::set<const WebhookForm*>& closed, std::vector<RuleNeeds>& all) {
  const ObjectFilter& filter = selection.rule.filter;
  const Webhook exact = exact_webhook(model, selection);
  if (exact.operations.none()) return;
  RuleNeeds needs{selection.rule.name,
                  selection.section,
                  &selection.form,
                  filter.namespaces,
                  selection.keys,
                  exact,
                  exact};
  const bool is_closed = closed.contains(&selection.form);
  const bool is_covered =
      is_within_presets(selection, exact) && (is_closed || !exact.may_fail_closed);
  if (is_covered) {
    needs.sent_by = webhook_of_presets(model, selection.form);
    needs.sent_by.may_fail_closed = is_closed;
  }
  all.push_back(needs);
  if (filter.tempo_charts.empty()) return;
  needs.exact = by_chart(exact, filter.selector.requirements.back(), filter.tempo_charts);
  if (!is_covered)
    needs.sent_by = needs.exact;
  else if (selection.form.label == name_label)
    needs.sent_by = by_chart(needs.sent_by, label_of_form(selection.form), filter.tempo_charts);
  all.push_back(std::move(needs));
}

// All rules share one webhook for the ConfigMaps without Tempo's labels, which are only warned of.
void add_needs_of_unlabelled(const Model& model, std::vector<RuleNeeds>& all) {
  const std::size_t first = all.size();
  Webhook shared = without_the_name_label(webhook_of_presets(model, for_unlabelled),
                                          label_of_form(for_unlabelled));
  DataKeys all_keys;
  for (const TextRule& rule : model.texts) {
    if (rule.mode == Mode::off || !takes_unlabelled(model, rule)) continue;
    const Selection selection{rule, kind_of(rule.format).section, for_unlabelled,
                              rule.filter.operations & creates_and_updates,
                              data_keys_for(rule.keys)};
    Webhook exact = without_the_name_label(exact_webhook(model, selection),
                                           rule.filter.selector.requirements.back());
    if (exact.operations.none()) continue;
    exact.conditions = shared.conditions = unlabelled_conditions(rule.filter.tempo_charts);
    all_keys.insert(selection.keys.begin(), selection.keys.end());
    all.push_back({rule.name,
                   selection.section,
                   &for_unlabelled,
                   rule.filter.namespaces,
                   selection.keys,
                   std::move(exact),
                   {}});
  }
  ask_for_keys(all_keys, for_unlabelled, shared);
  for (std::size_t i = first; i < all.size(); ++i) all[i].sent_by = shared;
}

}  // namespace

std::vector<std::string> webhook_names() {
  std::vector<std::string> labelled{for_services.name};
  for (const TextKind& kind : text_kinds) labelled.emplace_back(kind.webhook.name);
  for (const TextKind& kind : text_kinds)
    if (kind.secrets_webhook.name != nullptr) labelled.emplace_back(kind.secrets_webhook.name);
  auto all = labelled;
  for (const auto& name : labelled) all.push_back(by_chart_name(name));
  all.insert(all.end(),
             {for_unlabelled.name, for_workloads, by_chart_name(for_workloads), for_operator});
  return all;
}

kube::LabelSelector judged_namespaces(const Model& model) {
  std::vector<std::string> exempt = sorted_set(model.exempt.namespaces);
  std::erase_if(exempt, std::not_fn(is_plain_namespace));
  if (exempt.empty()) return {};
  return {{{namespace_name_label, SelectorOperator::not_in, std::move(exempt)}}};
}

// A webhook of the presets may fail closed only if one enforcing rule selects all that it sends.
std::vector<RuleNeeds> needs_of(const Model& model) {
  const std::vector<Selection> selections = selections_of(model);
  std::set<const WebhookForm*> closed;
  for (const Selection& one : selections)
    if (one.may_fail_closed && selects_all_of_presets(one, exact_webhook(model, one)))
      closed.insert(&one.form);
  std::vector<RuleNeeds> all;
  for (const Selection& one : selections) add_needs(model, one, closed, all);
  add_needs_of_unlabelled(model, all);
  return all;
}

std::vector<Webhook> webhooks_for_rollouts(const Model& model) {
  std::vector<Webhook> all;
  for (const RolloutRule& rule : model.rollouts) {
    const bool is_for_workloads = rule.group == workload_group;
    Webhook webhook{.name = is_for_workloads ? for_workloads : for_operator,
                    .resource = {},
                    .operations = rule.filter.operations,
                    .namespaces = judged_namespaces(model),
                    .objects = rule.filter.selector,
                    .conditions = {},
                    .group = std::string(rule.group)};
    if (is_for_workloads)
      webhook.conditions = {
          {"runs-tempo", runs_tempo},
          {"changes-pods", model.has_strict_updates ? restarts_pods : changes_pods}};
    all.push_back(webhook);
    if (!rule.filter.tempo_charts.empty())
      all.push_back(
          by_chart(webhook, webhook.objects.requirements.back(), rule.filter.tempo_charts));
  }
  return all;
}

}  // namespace tempo_admission::policy
