// Services whose metrics two ways lead to. Seen only in a whole render, never by the webhook.
#pragma once

#include <vector>

#include <span>
#include "tempo_admission/check/endpoints.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/policy/finding_collector.hpp"

namespace tempo_admission::check {

// Adds a warning to each of the results whose Service has an endpoint that is scraped more than
// once.
void note_double_scrapes(const std::vector<Endpoint>& endpoints,
                         std::span<CheckResult* const> results,
                         const policy::FindingCollector& collector);

}  // namespace tempo_admission::check
