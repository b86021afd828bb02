// Checks a Helm release as a whole, before Helm applies any of it. The checks of single objects
// still follow, so a release is allowed whenever the outcome of its writes cannot be predicted.
#pragma once

#include <string>
#include <vector>

#include "tempo_admission/admission/admitter.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"

namespace tempo_admission::admission {

// For both functions, policy::checked_release_name() must have accepted the question.

// Returns the names of the ConfigMaps to fetch. The most important come first, and may repeat.
[[nodiscard]] std::vector<std::string> list_release_config_maps(const policy::Policy& policy,
                                                                const policy::Question& question);

// Sets the decision, and says if the release is skipped. The log, the metrics and the Event of a
// refusal name its first refused object and not the Secret, so a refusal replaces the request too.
void review_release(const policy::Policy& policy, const policy::Question& question,
                    Admission& admission);

}  // namespace tempo_admission::admission
