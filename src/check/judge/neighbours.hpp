// Judges how installations fit their clients, their Services and other rings.
#pragma once

#include <span>
#include <string>
#include "check/judge/scales.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/discovery/neighbours.hpp"

namespace tempo_admission::check {

// Adds a result for each place with a finding. None has an excerpt or repeats an address, because
// credentials are written there. `namespace_name` is the default.
void judge_links(std::span<const discovery::Link> links, const std::string& namespace_name,
                 const Scales& scales, CheckReport& report);

}  // namespace tempo_admission::check
