#include "check/unguarded_objects.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "check/stored_services.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/shell.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/assumptions.hpp"
#include "tempo_admission/policy/decide.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/modes.hpp"
#include "tempo_admission/policy/not_judged.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/rollouts.hpp"
#include "tempo_admission/policy/rule_for_file.hpp"
#include "tempo_admission/policy/service_annotations.hpp"
#include "tempo_admission/policy/text_format.hpp"

namespace tempo_admission::check {
namespace {

constexpr const char* name_label_key = "app.kubernetes.io/name";

// The operator takes back a label that it has not written.
bool is_of_operator(const kube::Object& object) {
  return object.labels().find("app.kubernetes.io/managed-by") == "tempo-operator";
}

// Each of the labels is "KEY=VALUE".
bool would_overwrite(const std::vector<std::string>& labels, const kube::Object& object) {
  return std::ranges::any_of(labels, [&](std::string_view label) {
    return object.labels().contains(label.substr(0, label.find('=')));
  });
}

std::string advice_to_label(const kube::AdmissionRequest& request,
                            const std::vector<std::string>& labels, const ShellCommand& kubectl) {
  if (would_overwrite(labels, request.object))
    return "the label has another value; if nothing selects the " + std::string(request.kind.kind) +
           " by that, set " + joined(labels) + " in metadata.labels of its manifest";
  ShellCommand command = kubectl.with(
      {"-n", request.namespace_name, "label", lower_case(request.kind.kind), request.name});
  for (const std::string& label : labels) command.add({label});
  return "put the label into metadata.labels of its manifest, and run:\n" + command.text();
}

std::string advice_to_label_as_tempo(const policy::Question& question) {
  return advice_to_label(question.request, {std::string(name_label_key) + "=tempo"},
                         question.terms.kubectl);
}

std::optional<policy::TextFormat> format_of_key(const std::string& key, const CheckResult& result) {
  for (const auto& [format, mounted_key] : result.mounted_keys)
    if (key == mounted_key) return format;
  if (key == "tempo.yaml") return policy::TextFormat::config;
  if (key == "overrides.yaml") return policy::TextFormat::overrides;
  return std::nullopt;
}

bool gains_by_label(const policy::Policy& policy, const policy::Question& service,
                    std::string_view json) {
  auto object = nlohmann::json::parse(json, nullptr, false);
  if (!object.is_object() || !service.request.object.has_metadata() ||
      service.request.object.labels().state() == kube::StringMap::State::malformed)
    return false;
  object["metadata"]["labels"][name_label_key] = "tempo";
  const std::string labelled_json = object.dump();
  kube::JsonReader reader;
  kube::AdmissionRequest request = service.request;
  request.object = kube::Object(reader.read({labelled_json}).value_or(kube::JsonValue()));
  const policy::Question labelled{.request = request, .now = service.now, .terms = service.terms};
  const auto missing_in = [&](const policy::Question& question) {
    return std::ranges::count_if(decide(policy, question).findings, is_about_missing_annotation);
  };
  const auto why_unselected = explain_why_no_rule_selects(policy, labelled);
  return missing_in(labelled) > missing_in(service) ||
         (why_unselected && !why_unselected->hint.empty());
}

}  // namespace

policy::Finding unguarded_file_finding(const policy::Policy& policy,
                                       const kube::AdmissionRequest& config_map,
                                       const policy::NotJudged& why, const CheckResult& result,
                                       const ShellCommand& kubectl) {
  policy::Finding finding{
      "scan", policy::Mode::audit, why.key,
      diagnostic(code::scan_unguarded, {}, why.key + " is unguarded: " + why.reason,
                 "add a policy rule for it")};
  const auto format = format_of_key(why.key, result);
  const auto rule =
      format ? suggest_rule_for_file(policy.model(), config_map, why.key, *format) : std::nullopt;
  if (rule && (why.labels.empty() || would_overwrite(why.labels, config_map.object))) {
    finding.what.hint = rule->advice;
    finding.rule_to_add = rule->item;
  } else if (!why.labels.empty()) {
    finding.what.hint =
        "fix its errors, if it has any; " + advice_to_label(config_map, why.labels, kubectl);
  }
  return finding;
}

// To enforce is to raise the policy's strictest mode, which a lower `workloadMode` does not follow.
std::optional<Diagnostic> check_unguarded_workload(const policy::Policy& policy,
                                                   const policy::Question& workload) {
  const kube::AdmissionRequest& request = workload.request;
  const policy::Mode mode = workload_mode(policy, request.namespace_name);
  if (mode == policy::Mode::off ||
      mode < strictest_mode(in_namespace(policy, request.namespace_name)) ||
      exempts_namespace(policy, request.namespace_name) ||
      policy::rollout_kind_of(request) == nullptr || is_of_operator(request.object) ||
      find_rollout_rule(policy, workload))
    return std::nullopt;
  return diagnostic(code::scan_unguarded, {},
                    "the workload is unguarded: without the label app.kubernetes.io/name: tempo, "
                    "an image that cannot start passes",
                    advice_to_label_as_tempo(workload));
}

std::optional<UnselectedService> check_unlabelled_service(const policy::Policy& policy,
                                                          const policy::Question& service,
                                                          std::string_view json) {
  const kube::AdmissionRequest& request = service.request;
  if (is_recognized(policy, request.object) || is_of_operator(request.object) ||
      !gains_by_label(policy, service, json))
    return std::nullopt;
  const char* caution =
      policy::is_load_balancer(request.object)
          ? "a new annotation may replace a load balancer, so check your rules first; "
          : "";
  return UnselectedService{
      .file = {},
      .namespace_name = std::string(request.namespace_name),
      .name = std::string(request.name),
      .reason = "it leads to Tempo's pods, but lacks the label app.kubernetes.io/name: tempo",
      .hint = caution + advice_to_label_as_tempo(service)};
}

}  // namespace tempo_admission::check
