// Says which findings a policy can turn into a refusal of the webhook.
#pragma once

#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::policy {

// Returns whether some write would be refused for this warning, if its severity were an error.
[[nodiscard]] bool can_refuse_if_raised(const FindingInfo& warning, const Model& model);

}  // namespace tempo_admission::policy
