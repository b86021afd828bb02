#include "tempo_admission/policy/probe.hpp"

#include <re2/re2.h>
#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "policy/model/model.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/service_rule.hpp"
#include "policy/model/text_rule.hpp"
#include "policy/webhooks/rule_needs.hpp"
#include "tempo_admission/base/json_writer.hpp"
#include "tempo_admission/base/text_buffer.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/label_selector.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/assumptions.hpp"
#include "tempo_admission/policy/decide.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/modes.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/policy/webhooks.hpp"

namespace tempo_admission::policy {
namespace {

// Describes the object to create in a dry run, so that one rule selects it and the webhook is
// called.
struct ProbeObjectTemplate {
  const Rule* rule = nullptr;
  std::string_view kind;
  std::string_view resource;
  std::string_view key = {};  // For a ConfigMap, the key of its file.
  std::string_view file_contents = {};
};

std::string_view minimal_valid_file(TextFormat format) {
  if (format == TextFormat::overrides) return "overrides: {}\n";
  if (format == TextFormat::config)
    return "storage: {trace: {backend: local, local: {path: /var/tempo}}}\n";
  return "tenants: []\n";
}

// Returns a candidate probe object for each rule for files or Services. ConfigMaps come first,
// because they give better diagnostics. The API server reports why a webhook call failed only under
// `failurePolicy: Fail`, which only the webhooks for ConfigMaps can have.
std::vector<ProbeObjectTemplate> list_probe_object_templates(const Model& model) {
  std::vector<ProbeObjectTemplate> shapes;
  shapes.reserve(model.texts.size() + model.services.size());
  for (const TextRule& rule : model.texts)
    shapes.push_back(
        {&rule, "ConfigMap", "configmaps", rule.keys.front(), minimal_valid_file(rule.format)});
  for (const ServiceRule& rule : model.services) shapes.push_back({&rule, "Service", "services"});
  return shapes;
}

std::string choose_probe_name(const ObjectFilter& filter) {
  std::string name = filter.names.empty() ? "tempo-admission-probe" : filter.names.front();
  std::ranges::replace_if(name, [](char c) { return c == '*' || c == '?'; }, 'x');
  return name;
}

// Returns labels that should match both the rule's filter and the webhook's object selector. The
// caller verifies that they do.
std::map<std::string, std::string> guess_probe_labels(const ObjectFilter& filter,
                                                      const Webhook& webhook) {
  std::map<std::string, std::string> labels;
  if (filter.chart) labels.emplace(helm_chart_label, filter.chart->chart + "-1.0.0");
  for (const kube::LabelSelector* selector : {&webhook.objects, &filter.selector})
    for (const auto& [key, op, values] : selector->requirements) {
      if (op == kube::SelectorOperator::in && !values.empty()) labels[key] = values.front();
      if (op == kube::SelectorOperator::exists) labels.emplace(key, "probe");
    }
  return labels;
}

std::string render_probe_object(const ProbeObjectTemplate& shape, const Webhook& webhook) {
  TextBuffer buffer;
  JsonWriter json(buffer);
  json.begin_object().text("apiVersion", "v1").text("kind", shape.kind);
  json.begin_object("metadata").text("name", choose_probe_name(shape.rule->filter));
  json.begin_object("annotations").key(probe_annotation).item("true").end_object();
  json.begin_object("labels");
  for (const auto& [key, value] : guess_probe_labels(shape.rule->filter, webhook))
    json.key(key).item(value);
  json.end_object().end_object();
  if (shape.kind == "Service")
    json.begin_object("spec").text("clusterIP", "None").end_object();
  else
    json.begin_object("data").key(shape.key).item(shape.file_contents).end_object();
  json.end_object();
  return std::string(buffer.text());
}

// Tries out probe objects for one namespace. Borrows all the arguments of its constructor.
class ProbeSearch {
 public:
  ProbeSearch(const Policy& policy, const RegisteredWebhooks& registered,
              const kube::StringMap& namespace_labels)
      : policy_(policy), registered_(registered), namespace_labels_(namespace_labels) {}

  // Builds a probe from the shape. Returns nullopt if the object would violate a rule, or if the
  // rule or this validating webhook does not select it.
  std::optional<Probe> try_build_probe(const ProbeObjectTemplate& shape, const RuleNeeds& needs,
                                       const Webhook& validating) {
    Probe probe{std::string(namespace_labels_.find(namespace_name_label).value_or("")),
                std::string(shape.resource),
                render_probe_object(shape, validating),
                {}};
    kube::AdmissionRequest request;
    request.kind = request.request_kind = {"", "v1", shape.kind};
    request.resource = shape.resource;
    request.namespace_name = probe.namespace_name;
    request.object = kube::Object(reader_.read({probe.object}).value_or(kube::JsonValue()));
    request.name = request.object.name();
    request.dry_run = true;

    const auto would_send_probe = [&](const Webhook& webhook) {
      return api_server_would_call_webhook(webhook, needs, request);
    };
    if (!selects(shape.rule->filter, request.object, request) || !would_send_probe(validating) ||
        !violates_no_rule(request))
      return std::nullopt;
    if (std::ranges::any_of(registered_.mutating, would_send_probe))
      probe.phases.push_back(kube::Phase::mutate);
    probe.phases.push_back(kube::Phase::validate);
    return probe;
  }

 private:
  [[nodiscard]] bool api_server_would_call_webhook(const Webhook& webhook, const RuleNeeds& needs,
                                                   const kube::AdmissionRequest& request) const {
    return webhook.resource == request.resource &&
           webhook.operations.test(static_cast<std::size_t>(kube::Operation::create)) &&
           matches(webhook.namespaces, namespace_labels_) &&
           matches(webhook.objects, request.object.labels()) && conditions_send_all(webhook, needs);
  }

  // The probe object must not violate any rule. A refusal in the mutating phase would keep it from
  // reaching the validating phase, and the mode `audit` would count a violation.
  [[nodiscard]] bool violates_no_rule(const kube::AdmissionRequest& request) const {
    const Decision decision = decide(policy_, {.request = request, .phase = kube::Phase::mutate});
    return std::ranges::none_of(decision.findings, denies_if_enforced);
  }

  const Policy& policy_;
  const RegisteredWebhooks& registered_;
  const kube::StringMap& namespace_labels_;
  kube::JsonReader reader_;
};

}  // namespace

ProbeAnswer answer_to_probe(const Policy& policy, kube::Phase phase) {
  return {.phase = std::string(to_string(phase)),
          .mode = std::string(to_string(effective_mode(policy))),
          .digest = policy.model().digest};
}

std::string as_warning(const ProbeAnswer& answer) {
  return "tempo-admission probe: phase=" + answer.phase + " mode=" + answer.mode +
         " policy=" + answer.digest;
}

std::vector<ProbeAnswer> probe_answers_in(std::string_view text) {
  const std::string word = "([a-z0-9]+)";
  const RE2 pattern(as_warning({word, word, word}));
  re2::StringPiece rest(text.data(), text.size());
  std::vector<ProbeAnswer> answers;
  for (ProbeAnswer answer;
       RE2::FindAndConsume(&rest, pattern, &answer.phase, &answer.mode, &answer.digest);)
    answers.push_back(answer);
  return answers;
}

std::optional<Probe> build_probe(const Policy& policy, const RegisteredWebhooks& registered,
                                 const kube::StringMap& namespace_labels) {
  if (exempts_namespace(policy, namespace_labels.find(namespace_name_label).value_or("")))
    return std::nullopt;
  const std::vector<RuleNeeds> all_needs = needs_of(policy.model());
  ProbeSearch search(policy, registered, namespace_labels);
  for (const ProbeObjectTemplate& shape : list_probe_object_templates(policy.model())) {
    const auto needs = std::ranges::find(all_needs, shape.rule->name, &RuleNeeds::rule);
    if (needs == all_needs.end()) continue;  // The rule is off.
    for (const Webhook& validating : registered.validating)
      if (auto probe = search.try_build_probe(shape, *needs, validating)) return probe;
  }
  return std::nullopt;
}

}  // namespace tempo_admission::policy
