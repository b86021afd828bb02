// The judge: decides on one object, for the Tempo that reads it. Knows nothing of JSON, HTTP, files
// or time.
#pragma once

#include <chrono>
#include <optional>

#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"

namespace tempo_admission::policy {

// Pure and thread-safe: equal arguments give equal decisions. Subresources, exempt namespaces and
// users, and kinds other than Service, ConfigMap and Secret are allowed unchanged. So is an update
// that a deletion may wait for. A file that is in no object yet always gets Tempo's own verdict,
// even if no rule is for it. The decision on an exempt user's write still lists its changes.
[[nodiscard]] Decision decide(const Policy& policy, const Question& question);

// The webhook's question: nothing is known but the request.
[[nodiscard]] inline Decision decide(const Policy& policy, kube::Phase phase,
                                     const kube::AdmissionRequest& request,
                                     std::optional<std::chrono::sys_seconds> now = std::nullopt) {
  return decide(policy, {.request = request, .phase = phase, .now = now});
}

}  // namespace tempo_admission::policy
