#include "policy/webhooks/rule_needs.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "policy/judge/files/unlabelled.hpp"
#include "policy/model/service_rule.hpp"
#include "policy/webhooks/shared_webhooks.hpp"
#include "tempo_admission/policy/helm_releases.hpp"
#include "tempo_admission/policy/rollouts.hpp"

namespace tempo_admission::policy {
namespace {

constexpr WebhookForm for_services{.name = "services.tempo-admission.io",
                                   .resource = "services",
                                   .condition = "",
                                   .needs_both_phases = true};

// It also gets the ConfigMaps of other products, so it never fails closed.
constexpr WebhookForm for_unlabelled{
    .name = unlabelled_webhook, .resource = "configmaps", .condition = "has-files"};

// Neither ever fails closed: a rollout must not depend on this program.
constexpr const char* for_workloads = "workloads.tempo-admission.io";
constexpr const char* for_operator = "operator.tempo-admission.io";

// The charts label memcached and the gateway as they label Tempo, and neither has this flag.
constexpr const char* runs_tempo =
    "object.spec.template.spec.containers.exists(c,\n"
    "  (c.?command.orValue([]) + c.?args.orValue([])).exists(a, a.contains('config.file')))";
// Of scaling, only the first pods and a deleted claim are reviewed.
constexpr const char* changes_pods =
    "oldObject == null || object.spec.template != oldObject.spec.template ||\n"
    "(oldObject.spec.?replicas.orValue(1) == 0 && object.spec.?replicas.orValue(1) > 0) ||\n"
    "(object.spec.?replicas.orValue(1) < oldObject.spec.?replicas.orValue(1) &&\n"
    "  object.spec.?persistentVolumeClaimRetentionPolicy.?whenScaled.orValue('') == 'Delete')";

constexpr Operations only_operation(kube::Operation operation) {
  return 1U << static_cast<unsigned>(operation);
}

const Operations creates_and_updates =
    only_operation(kube::Operation::create) | only_operation(kube::Operation::update);

// A rule's name may have characters that a webhook's may not.
std::string escaped_name(const std::string& rule) {
  std::string name;
  for (const char c : rule) name += c == '_' ? "--" : c == '.' ? "---" : std::string(1, c);
  return name;
}

// How the name of each rule's own webhook starts. Of the rules a--b and a_b, the second gets
// a--b.2.
std::map<std::string, std::string> webhook_stems(const Model& model) {
  std::map<std::string, std::string> stems;
  for (const auto& rule : model.services)
    if (rule.mode != Mode::off) stems[rule.name] = escaped_name(rule.name);
  for (const auto& rule : model.texts)
    if (rule.mode != Mode::off) stems[rule.name] = escaped_name(rule.name);
  std::map<std::string, int> uses;
  for (auto& [rule, stem] : stems)
    if (const int use = ++uses[stem]; use > 1) stem += '.' + std::to_string(use);
  return stems;
}

std::string own_webhook_name(const std::string& stem, const Rule& rule, const WebhookForm& form) {
  const bool is_for_secrets = form.resource == std::string_view("secrets");
  return stem +
         (is_for_secrets           ? ".secrets"
          : rule.filter.is_by_name ? ".by-name"
                                   : ".rule") +
         ".tempo-admission.io";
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

// One for each resource of each rule, still without `sent_by`.
std::vector<RuleNeeds> exact_needs(const Model& model) {
  const std::map<std::string, std::string> stems = webhook_stems(model);
  std::vector<RuleNeeds> all;
  const auto add = [&](const auto& rule, std::string_view section, const WebhookForm& form,
                       const DataKeys& keys, bool may_fail_closed) {
    const Selection selection =
        narrowed({.webhook = own_webhook_name(stems.at(rule.name), rule, form),
                  .form = &form,
                  .operations = operations_of(rule),
                  .keys = keys,
                  .may_fail_closed = may_fail_closed},
                 rule.filter);
    if (Webhook exact = webhook_for(model, selection); exact.operations.any())
      all.push_back({rule.name, section, selection, std::move(exact), {}});
  };
  for (const ServiceRule& rule : model.services)
    if (rule.mode != Mode::off) add(rule, "services", for_services, {}, false);
  for (const TextRule& rule : model.texts) {
    if (rule.mode == Mode::off) continue;
    const TextKind& kind = kind_of(rule.format);
    const DataKeys keys = data_keys_for(rule.keys);
    const bool may_fail_closed = rule.mode == Mode::enforce;
    add(rule, kind.section, kind.webhook, keys, may_fail_closed);
    if (rule.wants_secrets) add(rule, kind.section, kind.secrets_webhook, keys, may_fail_closed);
  }
  return all;
}

Selection selection_of_presets(const WebhookForm& form) {
  Selection selection{.webhook = form.name,
                      .form = &form,
                      .operations = creates_and_updates,
                      .labels = {{form.label, kube::SelectorOperator::in, {form.label_value}}}};
  if (form.key != nullptr) selection.keys = data_keys_for({form.key});
  if (form.label == name_label) selection.name_requirement = selection.labels.front();
  return selection;
}

bool is_within_presets(const Selection& selection) {
  const Selection presets = selection_of_presets(*selection.form);
  return std::ranges::count(selection.labels, presets.labels.front()) > 0 &&
         std::ranges::includes(presets.keys, selection.keys) &&
         (selection.operations & ~presets.operations).none();
}

bool selects_all_of_presets(const Selection& selection) {
  const Selection presets = selection_of_presets(*selection.form);
  return selection.labels == presets.labels && selection.keys == presets.keys &&
         selection.operations == presets.operations && selection.namespaces.empty() &&
         selection.names.empty() && selection.chart.empty();
}

// What is sent for each rule that gets no webhook of its own, by the name which that would have.
// A webhook of the presets may fail closed only if one enforcing rule selects all that it sends.
std::map<std::string, Selection> wider_selections(const std::vector<RuleNeeds>& all) {
  std::set<const WebhookForm*> closed;
  for (const RuleNeeds& needs : all)
    if (needs.selection.may_fail_closed && selects_all_of_presets(needs.selection))
      closed.insert(needs.selection.form);
  std::map<std::string, Selection> wider;
  std::vector<Selection> uncovered;
  for (const RuleNeeds& needs : all) {
    const Selection& own = needs.selection;
    Selection presets = selection_of_presets(*own.form);
    presets.may_fail_closed = closed.contains(own.form);
    if (is_within_presets(own) && (presets.may_fail_closed || !own.may_fail_closed))
      wider.emplace(own.webhook, std::move(presets));
    else
      uncovered.push_back(own);
  }
  wider.merge(shared_selections(std::move(uncovered)));
  return wider;
}

void add_needs(const Model& model, RuleNeeds needs, const Selection& sent,
               std::vector<RuleNeeds>& all) {
  const Selection& own = needs.selection;
  needs.sent_by = webhook_for(model, sent);
  all.push_back(needs);
  if (own.tempo_charts.empty()) return;
  needs.exact = by_chart(needs.exact, *own.name_requirement, own.tempo_charts);
  if (sent.name_requirement)
    needs.sent_by = by_chart(needs.sent_by, *sent.name_requirement, own.tempo_charts);
  all.push_back(std::move(needs));
}

// All rules share one webhook for the ConfigMaps without Tempo's labels.
void add_needs_of_unlabelled(const Model& model, std::vector<RuleNeeds>& all) {
  const std::size_t first = all.size();
  const Selection presets = selection_of_presets(for_unlabelled);
  Webhook shared = without_the_name_label(webhook_for(model, presets), presets.labels.front());
  DataKeys all_keys;
  for (const TextRule& rule : model.texts) {
    if (rule.mode == Mode::off || !takes_unlabelled(model, rule)) continue;
    const Selection selection =
        narrowed({.webhook = for_unlabelled.name,
                  .form = &for_unlabelled,
                  .operations = rule.filter.operations & creates_and_updates,
                  .keys = data_keys_for(rule.keys)},
                 rule.filter);
    Webhook exact =
        without_the_name_label(webhook_for(model, selection), *selection.name_requirement);
    if (exact.operations.none()) continue;
    exact.conditions = shared.conditions = unlabelled_conditions(rule.filter.tempo_charts);
    all_keys.insert(selection.keys.begin(), selection.keys.end());
    all.push_back({rule.name, kind_of(rule.format).section, selection, std::move(exact), {}});
  }
  if (auto has_files = key_condition(all_keys))
    shared.conditions.push_back({for_unlabelled.condition, *std::move(has_files)});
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
  all.insert(all.end(), {for_unlabelled.name, for_workloads, by_chart_name(for_workloads),
                         for_operator, releases_webhook});
  return all;
}

std::vector<RuleNeeds> needs_of(const Model& model) {
  const std::vector<RuleNeeds> exact = exact_needs(model);
  const std::map<std::string, Selection> wider = wider_selections(exact);
  std::vector<RuleNeeds> all;
  for (const RuleNeeds& needs : exact) {
    const auto found = wider.find(needs.selection.webhook);
    add_needs(model, needs, found == wider.end() ? needs.selection : found->second, all);
  }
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
      webhook.conditions = {{"runs-tempo", runs_tempo}, {"changes-pods", changes_pods}};
    all.push_back(webhook);
    if (!rule.filter.tempo_charts.empty())
      all.push_back(
          by_chart(webhook, webhook.objects.requirements.back(), rule.filter.tempo_charts));
  }
  return all;
}

std::optional<Webhook> webhook_for_releases(const Policy& policy) {
  if (!checks_releases(policy)) return std::nullopt;
  return Webhook{.name = releases_webhook,
                 .resource = "secrets",
                 .operations = only_operation(kube::Operation::create),
                 .namespaces = judged_namespaces(policy.model()),
                 .objects = pending_release_labels(),
                 .conditions = {release_condition(policy.model().tempo.helm_releases)}};
}

}  // namespace tempo_admission::policy
