// A policy can add annotations to Services, and a mistake in such an annotation would reach every
// selected Service. This header checks well-known annotations, such as prometheus.io/port, while
// the policy is loaded.
#pragma once

#include <vector>

#include "policy/model/model.hpp"
#include "policy/model/service_rule.hpp"
#include "policy/policy_reader.hpp"

namespace tempo_admission::policy {

// Warns if one of the `annotations` is deprecated or has an invalid value. Only literal values are
// checked, not templates.
//
// `model` is the loaded policy, which may suppress these warnings. The warnings are reported at
// `location`, which is a rule or the section `commonAnnotations` in the policy file.
void warn_of_known_annotations(const Model& model, const std::vector<AnnotationRule>& annotations,
                               const Location& location);

}  // namespace tempo_admission::policy
