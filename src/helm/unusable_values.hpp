// Values under a key that the chart has, and that it still cannot use as they are written.
#pragma once

#include <span>

#include "helm/chart_config.hpp"
#include "helm/installation.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/helm/texts.hpp"

namespace tempo_admission::helm {

// `releases` are the possible ones, oldest first.
void report_unusable_values(const Installation& installation, std::span<const ChartValues> releases,
                            const Texts& texts, Diagnostics& found);

}  // namespace tempo_admission::helm
