#include "check/stored_services.hpp"

#include <algorithm>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/shell.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/check/annotation_removal.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/service_annotations.hpp"

namespace tempo_admission::check {

bool is_about_missing_annotation(const policy::Finding& finding) {
  return !finding.annotation.missing.empty() || finding.what.code == code::service_would_patch.code;
}

// The hint suggests an empty patch, which makes the webhook add the annotations itself. It avoids
// `kubectl annotate`, because the webhook would not update such a value when the rule changes.
std::optional<policy::Finding> merge_missing_annotation_findings(
    std::vector<policy::Finding> findings, const kube::AdmissionRequest& service,
    const ShellCommand& kubectl) {
  std::erase_if(findings, std::not_fn(is_about_missing_annotation));
  if (findings.empty()) return std::nullopt;
  std::vector<std::string> annotations;
  for (const policy::Finding& finding : findings) {
    const std::string& path = finding.what.path;  // "metadata.annotations[KEY]"
    const auto key = path.substr(path.find('[') + 1, path.rfind(']') - path.find('[') - 1);
    annotations.push_back(finding.annotation.missing.empty() ? key : finding.annotation.missing);
  }
  policy::Finding merged = std::ranges::max(findings, {}, [](const policy::Finding& finding) {
    return finding.what.severity == Severity::error;
  });
  merged.what.reasons.clear();  // The hint must end with the command.
  merged.what.path = "metadata.annotations";
  merged.annotation.missing = joined(annotations, ", ");
  merged.what.message = "missing annotations: " + merged.annotation.missing;
  ShellCommand patch =
      kubectl.with({"-n", service.namespace_name, "patch", "service", service.name, "--type=json"});
  merged.what.hint = "an empty patch adds them:\n" + patch.add_assignment("--patch", "[]").text();
  merged.step = {.start = 0, .needs_webhook = true};
  return merged;
}

std::vector<policy::Finding> select_annotation_mismatch_findings(
    const std::vector<policy::Finding>& findings) {
  std::vector<policy::Finding> different;
  for (const policy::Finding& finding : findings)
    if (finding.what.code == code::service_different_value.code) different.push_back(finding);
  return different;
}

void copy_annotation_mismatch_hints(const std::vector<policy::Finding>& different_values,
                                    CheckResult& result) {
  for (const policy::Finding& original : different_values)
    for (ReportedFinding& reported : result.findings) {
      policy::Finding& finding = reported.finding;
      if (finding.what.code != original.what.code || finding.what.path != original.what.path ||
          finding.rule != original.rule)
        continue;
      finding.what.message = original.what.message;
      finding.what.hint = original.what.hint;
      finding.step = original.step;
      finding.annotation.update = original.annotation.update;
    }
}

// The suggested command also removes the webhook's bookkeeping annotation, which lists the keys
// that it added. The webhook writes that annotation again if it is still needed.
std::optional<policy::Finding> check_leftover_annotations(const policy::Policy& policy,
                                                          const policy::Question& service) {
  const kube::AdmissionRequest& request = service.request;
  std::vector<std::string> keys = find_obsolete_webhook_annotations(policy, service);
  if (keys.empty()) return std::nullopt;
  const std::string message =
      "a webhook added annotations that no rule sets any more: " + joined(keys, ", ");
  if (request.object.annotations().contains(policy::added_annotation))
    keys.emplace_back(policy::added_annotation);
  policy::Finding finding{.what = diagnostic(code::scan_leftover_annotation, {}, message)};
  if (policy::is_load_balancer(request.object)) {
    finding.what.hint =
        "a live load balancer may depend on them, so write them in the Service, or restore the "
        "rule";
    return finding;
  }
  const ShellCommand kubectl = service.terms.kubectl.with({"-n", request.namespace_name});
  finding.what.hint = "remove them with:\n" +
                      annotation_removal_command(kubectl, {std::string(request.name)}, keys).text();
  finding.annotation.keys_to_remove = keys;
  return finding;
}

}  // namespace tempo_admission::check
