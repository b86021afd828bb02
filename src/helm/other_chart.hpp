// Recognizes values that were written for the other one of Tempo's two charts.
#pragma once

#include <optional>
#include <vector>

#include "helm/ignored_keys.hpp"
#include "tempo_admission/base/diagnostic.hpp"

namespace tempo_admission::helm {

// If several keys, and most of them, are those of the other chart, this removes them from
// `ignored` and returns one finding for them all.
[[nodiscard]] std::optional<Diagnostic> extract_keys_of_other_chart(
    std::vector<IgnoredKey>& ignored, const ChartContext& reader);

}  // namespace tempo_admission::helm
