// A Service that is written by hand may have Tempo's label and HTTP port, and still get no
// annotations for Prometheus: its port has an unknown name, or it is headless. Its owner expects
// them, and so is told how to get them.
#pragma once

#include <optional>

#include "policy/judge/review.hpp"
#include "policy/services/wanted_annotations.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/service_annotations.hpp"

namespace tempo_admission::policy {

// Returns the reason and the cure for a report. Returns nullopt if anything else keeps the
// annotations away, such as an opt-out, or if something sets prometheus.io/scrape.
[[nodiscard]] std::optional<NotSelectedReason> explain_unscraped_port(const Review& review,
                                                                      DesiredAnnotations& wanted);

// Warns the writer of the same, if the write creates the Service or gives it Tempo's label.
void warn_of_unscraped_port(const Review& review, DesiredAnnotations& wanted, Decision& decision);

}  // namespace tempo_admission::policy
