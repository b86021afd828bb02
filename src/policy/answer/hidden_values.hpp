// Findings quote the files that they are about. These functions remove from a decision the quotes
// that its reader may have no right to see.
#pragma once

#include <string_view>

#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission::policy {

// Removes the values of a Secret from the decision on that Secret. Each message is replaced by the
// general meaning of its code.
void forget_secret(Decision& decision);

// Before an upgrade, a Helm hook can try out the new contents of a ConfigMap by creating a copy,
// such as "tempo-config-preflight" for "tempo-config". The webhook fetches the stored original to
// compare the two, but must not quote it, because any pod can ask the webhook.
//
// So the copy is judged twice: `update` is the decision on it as an update of the original, and
// `creation` is the decision on it as a new object. A finding that only `update` has may quote the
// original, and this function removes its values. `original_name` is the stored ConfigMap's name.
void forget_original(std::string_view original_name, const Decision& creation, Decision& update);

}  // namespace tempo_admission::policy
