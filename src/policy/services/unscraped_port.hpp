// A hand-written Service may have Tempo's label and HTTP port, and still get no annotations for
// Prometheus, because its port has an unknown name or because it is headless. Its owner expects the
// annotations, so these functions explain how to get them.
#pragma once

#include <optional>

#include "policy/judge/review.hpp"
#include "policy/services/desired_annotations.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/service_annotations.hpp"

namespace tempo_admission::policy {

// Explains why a Service with Tempo's HTTP port gets no Prometheus annotations, if the cause is the
// port's name or that the Service is headless. Returns nullopt for any other cause, such as an
// opt-out, and if the Service or a rule sets prometheus.io/scrape.
[[nodiscard]] std::optional<NotSelectedReason> explain_unscraped_port(
    const Review& review, DesiredAnnotations& desired_annotations);

// Warns about an unscraped HTTP port, if the write creates the Service or gives it Tempo's label.
void warn_of_unscraped_port(const Review& review, DesiredAnnotations& desired_annotations,
                            ReviewResult& result);

}  // namespace tempo_admission::policy
