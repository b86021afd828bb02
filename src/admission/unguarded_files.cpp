#include "admission/unguarded_files.hpp"

#include <string>
#include <string_view>
#include <utility>

#include "admission/mounted_files.hpp"
#include "admission/pod_template.hpp"
#include "admission/rollout.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/config_map_request.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/loss.hpp"
#include "tempo_admission/policy/not_judged.hpp"
#include "tempo_admission/policy/rollouts.hpp"
#include "tempo_admission/policy/rule_for_file.hpp"
#include "tempo_admission/policy/text_format.hpp"

namespace tempo_admission::admission {
namespace {

// Explains why no rule would check the next update of the file. The result's `reason` is empty if a
// rule would check it.
policy::NotJudged explain_why_no_rule_checks_file(const Rollout& rollout, MountedFiles& files,
                                                  const MountedFileLocation& file) {
  const kube::Object stored = files.read_config_map(file.config_map).value_or(kube::Object());
  return policy::unguarded(rollout.policy,
                           kube::config_map_request(rollout.request.namespace_name, stored, stored),
                           file.key);
}

bool mounts_file_checked_by_policy(std::string_view role, const Rollout& rollout,
                                   MountedFiles& files, const MountedVerdict& verdict) {
  const auto file = verdict.files.find(role);
  return file != verdict.files.end() &&
         explain_why_no_rule_checks_file(rollout, files, file->second).reason.empty();
}

void report_file_no_longer_checked(Rollout& rollout, std::string_view role,
                                   const std::string& location, const std::string& hint) {
  rollout.add(pod_template_field,
              diagnostic(code::manifest_leaves_policy, Position(),
                         "the policy would no longer check the " + std::string(role) + ", now in " +
                             location,
                         hint),
              {policy::Evidence::workload});
}

// The webhook may not read a Secret, and a new object has no stored version. So only the review
// of a whole release notices a loss if tempo.yaml moves "into" or "out of" a Secret.
void warn_of_uncompared_move(Rollout& rollout, const std::string& direction) {
  if (auto loss = policy::make_possible_loss_finding(
          rollout.policy, rollout.request.namespace_name, rollout.question.now,
          "tempo.yaml moves " + direction + " a Secret, so the workload cannot be compared",
          "unless its Helm release was checked as a whole, compare the retention and storage"))
    rollout.add(pod_template_field, std::move(loss->finding), loss->handling);
}

// Reports each Secret from which Tempo reads a file that no rule checks. If tempo.yaml was read
// from a ConfigMap, the Secret must hold the overrides file. Otherwise it is assumed to hold
// tempo.yaml.
void check_mounted_secrets(Rollout& rollout, MountedFiles& files, const MountedVerdict& old_verdict,
                           const MountedVerdict& new_verdict) {
  const bool holds_overrides = new_verdict.has_read_tempo_yaml();
  if (old_verdict.has_tempo_yaml_in_secret() && new_verdict.has_read_tempo_yaml())
    warn_of_uncompared_move(rollout, "out of");
  if (new_verdict.secrets.empty()) return;
  if (!holds_overrides && policy::checks_secrets(rollout.policy)) {
    if (old_verdict.has_read_tempo_yaml()) warn_of_uncompared_move(rollout, "into");
    return;
  }
  const std::string_view role = holds_overrides ? "overrides" : "tempo.yaml";
  const char* hint = holds_overrides ? "keep the tenants in a ConfigMap"
                                     : "set secrets: true in the policy's rule 'config'";
  for (const std::string& name : new_verdict.secrets) {
    const std::string location = "the Secret " + in_quotes(name);
    if (mounts_file_checked_by_policy(role, rollout, files, old_verdict))
      report_file_no_longer_checked(rollout, role, location, hint);
    else
      rollout.add(pod_template_field,
                  diagnostic(code::configmap_not_read, Position(),
                             "Tempo's file in " + location + " is not checked", hint),
                  {policy::Evidence::advice});
  }
}

void warn_if_file_has_unexpected_key(Rollout& rollout, MountedFiles& files, std::string_view role,
                                     const MountedFileLocation& file) {
  const kube::Object stored = files.read_config_map(file.config_map).value_or(kube::Object());
  const auto format =
      role == "overrides" ? policy::TextFormat::overrides : policy::TextFormat::config;
  if (!policy::is_file_under_unexpected_key(
          rollout.policy.model(),
          kube::config_map_request(rollout.request.namespace_name, stored, stored), file.key,
          format))
    return;
  rollout.add(pod_template_field,
              diagnostic(code::configmap_other_key, Position(),
                         "no rule checks edits of the " + std::string(role) + " in ConfigMap " +
                             in_quotes(file.config_map) + ", because it has another key",
                         policy::advice_for_other_key),
              {policy::Evidence::advice});
}

}  // namespace

void report_mounted_files_outside_policy(Rollout& rollout, MountedFiles& files,
                                         const MountedVerdict& old_verdict,
                                         const MountedVerdict& new_verdict) {
  check_mounted_secrets(rollout, files, old_verdict, new_verdict);
  if (old_verdict.files == new_verdict.files) return;
  for (const auto& [role, file] : new_verdict.files) {
    const policy::NotJudged explanation = explain_why_no_rule_checks_file(rollout, files, file);
    if (explanation.reason.empty()) continue;
    if (!rollout.request.old_object.present())
      warn_if_file_has_unexpected_key(rollout, files, role, file);
    if (!mounts_file_checked_by_policy(role, rollout, files, old_verdict)) continue;
    report_file_no_longer_checked(
        rollout, role, "ConfigMap " + in_quotes(file.config_map),
        explanation.labels.empty() ? explanation.reason : "label it " + joined(explanation.labels));
  }
}

}  // namespace tempo_admission::admission
