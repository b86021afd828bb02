// The findings in a Decision quote the checked files. Whoever reads the webhook's answer or log may
// have no right to see those files. These functions remove the quotes.
#pragma once

#include <string_view>

#include "policy/model/model.hpp"
#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission::policy {

// Call this if the reviewed object is a Secret. It removes the Secret's values from the decision,
// and replaces each finding's message with a fixed sentence about that kind of problem.
void forget_secret(ReviewResult& decision);

// Before an upgrade, a Helm hook can try out the new contents of a ConfigMap by creating a copy,
// such as "tempo-config-preflight" for "tempo-config". The webhook fetches the stored original to
// compare the two. The answer must not quote the original, or any pod could read that ConfigMap by
// sending the webhook a request.
//
// So the caller checks the copy twice:
//   - as a new object, without the original, which gives `creation`;
//   - as an update of the original, which gives `update`.
// If a finding is only in `update`, it may quote the original. This function removes the values
// from each such finding. `original_name` is the name of the original ConfigMap.
void forget_original(const Model& model, std::string_view original_name,
                     const ReviewResult& creation, ReviewResult& update);

}  // namespace tempo_admission::policy
