// What some texts show of whole installations.
#pragma once

#include <string>
#include <vector>
#include "check/resolve/resolved.hpp"
#include "tempo_admission/check/resolved_installation.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/kube/planned_object.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::check {

// Each part has at most one text. They borrow nothing.
[[nodiscard]] std::vector<ResolvedInstallation> collect_installation_parts(
    const policy::Policy& policy, const ResolvedInputs& resolved);

// What rules select the file at this key by.
[[nodiscard]] kube::PlannedObject selector_metadata_of(const kube::Object& object,
                                                       const std::string& key);

}  // namespace tempo_admission::check
