// What others see of a decision: the person who made the request, and the API server's audit log.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/status.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/loss.hpp"
#include "tempo_admission/policy/planned_write.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::policy {

// Why a request was denied, as the API server shows it to the person who made it; nullopt if no
// finding denies. 422 Invalid for the content of a new object, else 403 Forbidden; neither status
// nor text makes a client delete a stored object. Bounded: findings that do not fit are counted.
// `note` has further lines of advice.
[[nodiscard]] std::optional<kube::Status> denial_of(const Decision& decision,
                                                    const kube::AdmissionRequest& request,
                                                    const std::string& note = {});

// The same for a Helm release, with a list of errors for each write. `merged` has the findings of
// all writes.
[[nodiscard]] kube::Status denial_of_release(std::string_view release,
                                             std::span<const RefusedWrite> writes,
                                             const Decision& merged, const std::string& note);

// Whether the write adds, changes or removes this key of a ConfigMap or Secret.
[[nodiscard]] inline bool changes_key(const kube::AdmissionRequest& request, std::string_view key) {
  return request.object.data().find(key) != request.old_object.data().find(key) ||
         request.object.binary_data().find(key) != request.old_object.binary_data().find(key);
}

[[nodiscard]] inline bool changes_version_label(const kube::AdmissionRequest& request) {
  return request.object.labels().find(kube::version_label) !=
         request.old_object.labels().find(kube::version_label);
}

// Warnings for the person who made the request: new findings in mode warn or enforce that do not
// deny, and one line on the errors that the ratchet tolerates. They are few, each safe as an HTTP
// Warning header. Each names the object, is a whole statement, and has its hint if that fits. The
// annotations that a Service lacks share one line, because one `helm install` prints the warnings
// of many Services.
[[nodiscard]] std::vector<std::string> caller_warnings(const std::vector<Finding>& findings,
                                                       std::string_view object_name = {},
                                                       const kube::Object& object = {});

// What the API server's audit log keeps of a decision. Values depend only on the object: on
// reinvocation the API server rejects a different value for the same key. Sorted by key. Keys:
// mode, rules, would-patch, would-deny, denied, excused, findings, tenant-changes, tempo-version;
// each only if it has a value. At most 4 KiB per value. Both phases write under one webhook name,
// and the API server keeps the first value of a key. So the findings about a Service before its
// patch are under mutate-findings and mutate-would-deny.
[[nodiscard]] std::vector<std::pair<std::string, std::string>> audit_annotations(
    const Decision& decision, const Policy& policy, kube::Phase phase,
    const kube::AdmissionRequest& request);

// A warning that names each loss that was confirmed.
[[nodiscard]] std::vector<std::string> confirmed_losses(const Decision& decision,
                                                        std::string_view object_name);

// The first reason of a denial, its fix, and its confirmation.
[[nodiscard]] std::vector<std::string> denial_as_warnings(const std::vector<Finding>& findings,
                                                          std::string_view object_name,
                                                          const std::string& owners_command = {});

// True for an error that a demand of the policy makes, where Tempo itself would not object.
[[nodiscard]] inline bool breaks_a_demand(const Finding& finding) {
  const Diagnostic& what = finding.what;
  return what.from_policy && what.severity == Severity::error && !is_about_loss(what);
}

}  // namespace tempo_admission::policy
