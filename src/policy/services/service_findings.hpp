// Builds the findings about a Service's annotations. Each finding has a message and a hint. The
// caller decides which finding applies.
//
// An "addition" is a value that the webhook plans to write. A "deviation" is a desired annotation
// that the Service will not match: the Service keeps another value, or the rule's template cannot
// be filled in. A ServiceWrite is the creation or update of the Service that is under review.
#pragma once

#include <string>
#include <string_view>

#include "policy/model/service_rule.hpp"
#include "policy/services/annotation_plan.hpp"
#include "policy/services/desired_annotations.hpp"
#include "policy/services/service_write.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission::policy {

// Returns a finding about one annotation, or about all annotations if the key is empty. `info` is
// the kind of finding, with its code and its default severity.
[[nodiscard]] Finding make_annotation_finding(const ServiceRule& rule, const FindingInfo& info,
                                              std::string_view key, std::string message,
                                              std::string hint);

// Returns the finding that the Service's value differs from the rule's, for a write that is
// allowed. The hint says how to repair the value later.
[[nodiscard]] Finding make_different_value_finding(ServiceWrite& write,
                                                   const AnnotationDeviation& deviation);

// Returns the finding that the Service's value differs from the rule's, for a write that is
// refused. The hint says what to change so that the write is accepted.
[[nodiscard]] Finding make_refused_value_finding(ServiceWrite& write,
                                                 const AnnotationDeviation& deviation);

// Returns the finding that the template of a value cannot be filled in.
[[nodiscard]] Finding make_unresolved_template_finding(ServiceWrite& write,
                                                       const AnnotationDeviation& deviation);

// Returns the finding that a planned addition was not made, because the rule only warns or audits,
// or because the mutating webhook did not run. `info` gives the code of the finding.
[[nodiscard]] Finding make_unpatched_annotation_finding(ServiceWrite& write,
                                                        const AnnotationAddition& addition,
                                                        const FindingInfo& info);

// Returns the finding that a mandatory annotation is missing, and that the webhook cannot add it in
// this write.
[[nodiscard]] Finding make_cannot_add_annotation_finding(ServiceWrite& write,
                                                         const DesiredAnnotation& desired);

}  // namespace tempo_admission::policy
