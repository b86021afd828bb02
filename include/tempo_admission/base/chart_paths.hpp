// The paths at which Tempo's Helm charts mount the overrides file.
#pragma once

#include <array>

namespace tempo_admission {

inline constexpr std::array chart_overrides_paths = {"/runtime-config/overrides.yaml",
                                                     "/conf/overrides.yaml"};

}  // namespace tempo_admission
