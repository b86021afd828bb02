// Services whose metrics two ways lead to. Seen only in a whole render, never by the webhook.
#pragma once

#include <vector>

#include <span>
#include "check/judge/scales.hpp"
#include "tempo_admission/check/endpoints.hpp"
#include "tempo_admission/check/result.hpp"

namespace tempo_admission::check {

// Adds a warning to each of the results whose Service has an endpoint that is scraped more than
// once.
void note_double_scrapes(const std::vector<Endpoint>& endpoints,
                         std::span<CheckResult* const> results, const Scales& scales);

}  // namespace tempo_admission::check
