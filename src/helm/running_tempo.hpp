// The image and the flags that Tempo's charts give their pods. Knows nothing of Tempo's versions.
#pragma once

#include "helm/chart_config.hpp"
#include "helm/installation.hpp"
#include "tempo_admission/helm/tenant_file.hpp"
#include "tempo_admission/helm/texts.hpp"

namespace tempo_admission::helm {

// `values` are those of the installation, for one of its possible releases.
[[nodiscard]] RunningTempo running_tempo(const Installation& installation,
                                         const ChartValues& values, const Texts& texts);

}  // namespace tempo_admission::helm
