// The words and the advice of the findings about a Service. Knows nothing of when they apply.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "policy/model/service_rule.hpp"
#include "policy/services/annotation_plan.hpp"
#include "policy/services/service_write.hpp"
#include "policy/services/wanted_annotations.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission::policy {

// A finding about one annotation; with an empty key, about all of them.
[[nodiscard]] Finding annotation_finding(const ServiceRule& rule, const FindingInfo& info,
                                         std::string_view key, std::string message,
                                         std::string hint);

// The Service has another value than the claim gives it. With `refusal`, the hint is the rule's
// reason and a write that passes. Otherwise it says how to repair the stored value.
enum class Purpose : std::uint8_t { advice, refusal };
[[nodiscard]] Finding different_value(ServiceWrite& write, const Deviation& deviation,
                                      Purpose purpose);

// The template cannot be filled in.
[[nodiscard]] Finding unresolved_template(ServiceWrite& write, const Deviation& deviation);

// The addition has not been made, because of the mode or because the mutation did not run.
[[nodiscard]] Finding not_added(ServiceWrite& write, const Addition& addition,
                                const FindingInfo& info);

// The Service lacks an annotation that the rule demands and does not add.
[[nodiscard]] Finding lacking_annotation(ServiceWrite& write, const Claim& demand);

}  // namespace tempo_admission::policy
