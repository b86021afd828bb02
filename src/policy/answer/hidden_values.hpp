// These functions take out of a decision what its reader may not see: the values of a Secret, and
// those of a stored ConfigMap (the original) with which a written copy was compared.
#pragma once

#include <string_view>

#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission::policy {

void forget_secret(Decision& decision);

// Removes from `update` all that it quotes of the original. `update` is the decision on the copy as
// a replacement of the original, and `creation` is the decision on the copy alone. What both
// decisions say comes from the copy, and may stay.
void forget_original(std::string_view original, const Decision& creation, Decision& update);

}  // namespace tempo_admission::policy
