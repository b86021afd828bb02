// Checks a Helm release as a whole, before Helm applies any of it. The checks of single objects
// still follow, so a release is allowed whenever the outcome of its writes cannot be predicted.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "admission/helm_release.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"

namespace tempo_admission::admission {

// For both functions, policy::checked_release_name() must have accepted the question.

// Returns the names of the ConfigMaps to fetch. The most important come first, and may repeat.
// Sets `release`, so that review_release() need not decode it again.
[[nodiscard]] std::vector<std::string> list_release_config_maps(
    const policy::Policy& policy, const policy::Question& question,
    std::shared_ptr<HelmRelease>& release);

struct ReleaseReview {
  policy::Decision decision = {};
  std::string skip_reason = {};  // This is empty if the release was checked.
  // If the release is refused, this request is about its first refused object.
  std::optional<kube::AdmissionRequest> refused = {};
  std::shared_ptr<HelmRelease> release = {};  // This owns the objects of that request.
};

// `earlier` is null, or from any call of list_release_config_maps(). It only saves time.
[[nodiscard]] ReleaseReview review_release(const policy::Policy& policy,
                                           const policy::Question& question,
                                           std::shared_ptr<HelmRelease> earlier);

}  // namespace tempo_admission::admission
