// Checks the well-known annotations that the policy itself would write.
#pragma once

#include <vector>

#include "policy/model/model.hpp"
#include "policy/model/service_rule.hpp"
#include "policy/policy_reader.hpp"

namespace tempo_admission::policy {

// Warns of deprecated annotations, and of fixed values that the program which reads the annotation
// does not accept. `location` is that of the rule, or of `commonAnnotations`.
void warn_of_known_annotations(const Model& model, const std::vector<AnnotationRule>& annotations,
                               const Location& location);

}  // namespace tempo_admission::policy
