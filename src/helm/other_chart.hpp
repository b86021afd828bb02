// Recognizes values that were written for tempo-distributed but are used with the chart `tempo`, or
// the reverse.
#pragma once

#include <optional>
#include <vector>

#include "helm/ignored_keys.hpp"
#include "tempo_admission/base/diagnostic.hpp"

namespace tempo_admission::helm {

// Detects values for tempo-distributed that are used with the chart `tempo`, or the reverse. That
// is assumed if the other of these charts reads at least three of the `ignored` keys, and more than
// half of them. Then removes those keys from `ignored`, and returns one finding for them all.
[[nodiscard]] std::optional<Diagnostic> detect_values_for_wrong_chart(
    std::vector<IgnoredKey>& ignored, const ChartContext& context);

}  // namespace tempo_admission::helm
