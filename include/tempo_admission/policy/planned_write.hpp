// A planned write is one that the Secret of a Helm release announces. These functions check such
// writes, and refuse their release.
#pragma once

#include <optional>
#include <span>
#include <string_view>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/loss.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"

namespace tempo_admission::policy {

// Checks the planned write of a ConfigMap or a Secret like a preflight copy, so a refusal quotes
// nothing of `old_object`. If the write is not refused, the findings must not be shown. The
// patch is the one that the write will get. Returns nullopt, and spends all of `budget`, if that
// does not suffice.
[[nodiscard]] std::optional<ReviewResult> check_planned_write(const Policy& policy,
                                                              const Question& question,
                                                              Effort& budget);

// Returns a finding for a loss of traces that only a whole release shows, or nullopt if the policy
// does not look for losses. Its confirmation has the digest of `subject`, and covers nothing else.
[[nodiscard]] std::optional<Loss> make_release_loss(const Policy& policy, const Question& question,
                                                    Diagnostic problem, std::string_view subject);

struct RefusedWrite {
  kube::AdmissionRequest request;
  Decision decision;
};

// Merges the refusals of planned writes, at least one, into the refusal of their release.
// `question` is the one about the release's Secret.
[[nodiscard]] Decision refuse_release(const Policy& policy, const Question& question,
                                      std::span<const RefusedWrite> writes);

}  // namespace tempo_admission::policy
