// Words the findings about a Service and their hints. It knows nothing of when they apply. A claim
// is an annotation that a rule gives the Service.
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

// Returns a finding about one annotation, or about all of them if the key is empty.
[[nodiscard]] Finding annotation_finding(const ServiceRule& rule, const FindingInfo& info,
                                         std::string_view key, std::string message,
                                         std::string hint);

// The Service has another value than the claim gives it. With `refusal`, the hint is the rule's
// reason and a write that passes. Otherwise it says how to repair the stored value.
enum class Purpose : std::uint8_t { advice, refusal };
[[nodiscard]] Finding different_value(ServiceWrite& write, const Deviation& deviation,
                                      Purpose purpose);

// Returns the finding that the template of a value cannot be filled in.
[[nodiscard]] Finding unresolved_template(ServiceWrite& write, const Deviation& deviation);

// Returns the finding that an addition was not made, because of the rule's mode or because the
// mutation did not run.
[[nodiscard]] Finding not_added(ServiceWrite& write, const Addition& addition,
                                const FindingInfo& info);

// Returns the finding that the Service lacks an annotation which the rule demands and does not add.
[[nodiscard]] Finding lacking_annotation(ServiceWrite& write, const Claim& demand);

}  // namespace tempo_admission::policy
