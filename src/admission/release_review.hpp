// Checks a Helm release as a whole, before Helm applies any of it. The checks of single objects
// still follow, so a release is allowed whenever the outcome of its writes cannot be predicted.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "admission/helm_release.hpp"
#include "tempo_admission/policy/planned_write.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"

namespace tempo_admission::admission {

// For both functions, policy::checked_release_name() must have accepted the question.

// Returns the names of the ConfigMaps to fetch. The most important come first, and may repeat.
[[nodiscard]] std::vector<std::string> list_release_config_maps(const policy::Policy& policy,
                                                                const policy::Question& question);

struct ReleaseRefusal {
  // The decision is about the whole release, and the request is about its first refused object.
  policy::RefusedWrite write;
  std::unique_ptr<HelmRelease> release;  // This owns the objects of that request.
};

// Returns nullopt if the release is allowed.
[[nodiscard]] std::optional<ReleaseRefusal> review_release(const policy::Policy& policy,
                                                           const policy::Question& question);

}  // namespace tempo_admission::admission
