// Reports values that are under a key the chart knows, but that the chart cannot use as written.
#pragma once

#include <span>

#include "helm/chart_config.hpp"
#include "helm/installation.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/helm/texts.hpp"

namespace tempo_admission::helm {

// Reports values that the chart cannot use as written, such as a string where it needs a mapping.
// `releases` are the chart versions that may be installed, oldest first.
void report_unusable_values(const Installation& installation, std::span<const ChartValues> releases,
                            const Texts& texts, Diagnostics& findings);

}  // namespace tempo_admission::helm
