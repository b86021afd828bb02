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

// Returns true if the object already has the key of any of `labels`, which have the form
// "KEY=VALUE".
bool would_overwrite_label(const std::vector<std::string>& labels, const kube::Object& object) {
  return std::ranges::any_of(labels, [&](std::string_view label) {
    return object.labels().contains(label.substr(0, label.find('=')));
  });
}

std::string format_label_hint(const kube::AdmissionRequest& request,
                              const std::vector<std::string>& labels, const ShellCommand& kubectl) {
  if (would_overwrite_label(labels, request.object))
    return "the label has another value; if nothing selects the " + std::string(request.kind.kind) +
           " by that, set " + joined(labels) + " in metadata.labels of its manifest";
  ShellCommand command = kubectl.with(
      {"-n", request.namespace_name, "label", lower_case(request.kind.kind), request.name});
  for (const std::string& label : labels) command.add({label});
  return "put the label into metadata.labels of its manifest, and run:\n" + command.text();
}

std::string format_tempo_label_hint(const policy::Question& question) {
  return format_label_hint(question.request, {std::string(name_label_key) + "=tempo"},
                           question.terms.kubectl);
}

std::optional<policy::TextFormat> format_of_key(const std::string& key, const CheckResult& result) {
  for (const auto& [format, mounted_key] : result.mounted_keys)
    if (key == mounted_key) return format;
  if (key == "tempo.yaml") return policy::TextFormat::config;
  if (key == "overrides.yaml") return policy::TextFormat::overrides;
  return std::nullopt;
}

bool would_tempo_label_help_annotate(const policy::Policy& policy, const policy::Question& service,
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
  const auto count_missing = [&](const policy::Question& question) {
    return std::ranges::count_if(decide(policy, question).findings, is_about_missing_annotation);
  };
  const auto explanation = explain_why_no_rule_selects(policy, labelled);
  return count_missing(labelled) > count_missing(service) ||
         (explanation && !explanation->hint.empty());
}

}  // namespace

policy::Finding make_finding_for_file_without_rule(const policy::Policy& policy,
                                                   const kube::AdmissionRequest& config_map,
                                                   const policy::NotJudged& not_judged,
                                                   const CheckResult& result,
                                                   const ShellCommand& kubectl) {
  policy::Finding finding{
      "scan", policy::Mode::audit, not_judged.key,
      diagnostic(code::scan_unguarded, {}, not_judged.key + " is unguarded: " + not_judged.reason,
                 "add a policy rule for it")};
  const auto format = format_of_key(not_judged.key, result);
  const auto rule = format
                        ? suggest_rule_for_file(policy.model(), config_map, not_judged.key, *format)
                        : std::nullopt;
  if (rule &&
      (not_judged.labels.empty() || would_overwrite_label(not_judged.labels, config_map.object))) {
    finding.what.hint = rule->advice;
    finding.rule_to_add = rule->item;
  } else if (!not_judged.labels.empty()) {
    finding.what.hint = "fix its errors, if it has any; " +
                        format_label_hint(config_map, not_judged.labels, kubectl);
  }
  return finding;
}

// Reports nothing for tempo-operator's workloads, because the operator would remove the label. It
// also reports nothing if `workloadMode` is below the policy's strictest mode. The label would not
// help then, because enforcing the policy would still leave workloads in the lower mode.
std::optional<Diagnostic> check_workload_skipped_for_missing_label(
    const policy::Policy& policy, const policy::Question& workload) {
  const kube::AdmissionRequest& request = workload.request;
  const policy::Mode mode = workload_mode(policy, request.namespace_name);
  if (mode == policy::Mode::off ||
      mode < strictest_mode(in_namespace(policy, request.namespace_name)) ||
      exempts_namespace(policy, request.namespace_name) ||
      policy::rollout_kind_of(request) == nullptr ||
      policy::is_managed_by_operator(request.object) || find_rollout_rule(policy, workload))
    return std::nullopt;
  return diagnostic(code::scan_unguarded, {},
                    "the workload is unguarded: without the label app.kubernetes.io/name: tempo, "
                    "an image that cannot start passes",
                    format_tempo_label_hint(workload));
}

std::optional<UnselectedService> check_unlabelled_service(const policy::Policy& policy,
                                                          const policy::Question& service,
                                                          std::string_view json) {
  const kube::AdmissionRequest& request = service.request;
  // The operator would remove a label that the user adds to one of its Services.
  if (is_recognized_as_tempo_object(policy, request.object) ||
      policy::is_managed_by_operator(request.object) ||
      !would_tempo_label_help_annotate(policy, service, json))
    return std::nullopt;
  return UnselectedService{
      .file = {},
      .namespace_name = std::string(request.namespace_name),
      .name = std::string(request.name),
      .reason = "it leads to Tempo's pods, but lacks the label app.kubernetes.io/name: tempo",
      .hint = format_tempo_label_hint(service)};
}

}  // namespace tempo_admission::check
