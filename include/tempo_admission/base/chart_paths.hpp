// Where Tempo's charts mount the files that they render.
#pragma once

#include <array>

namespace tempo_admission {

inline constexpr std::array overrides_paths_of_charts = {"/runtime-config/overrides.yaml",
                                                         "/conf/overrides.yaml"};

}  // namespace tempo_admission
