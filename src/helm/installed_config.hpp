// The tempo.yaml that the chart makes of the values of one installation.
#pragma once

#include <vector>

#include "helm/chart_config.hpp"
#include "helm/installation.hpp"
#include "tempo_admission/helm/rendering.hpp"
#include "tempo_admission/helm/texts.hpp"

namespace tempo_admission::helm {

// The release that the label names. Without a label, the newest release for each version of Tempo,
// as far as no other one reads more of the values; oldest first. Never empty.
[[nodiscard]] std::vector<ChartValues> possible_releases(const Installation& installation);

// Adds its tempo.yaml, with the keys that the chart ignores. `releases` are the possible ones.
void add_config(const Installation& installation, const std::vector<ChartValues>& releases,
                const Texts& texts, const Settings& settings, TenantFiles& result);

}  // namespace tempo_admission::helm
