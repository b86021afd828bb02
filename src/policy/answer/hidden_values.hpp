// These functions take out of a decision what its reader may not see: the values of a Secret, and
// those of a stored ConfigMap (the original) with which a written copy was compared.
#pragma once

#include <string_view>

#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission::policy {

void forget_secret(Decision& decision);

// Leaves nothing of the original in `update`, the decision on the copy as its update. `creation` is
// the decision on the same files without it, so what both say is not from the original.
void forget_original(std::string_view original, const Decision& creation, Decision& update);

}  // namespace tempo_admission::policy
