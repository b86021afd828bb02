// Finds the values that Tempo's charts make files of among the values of a release, at any depth:
// they may be below the name of a subchart that nothing declares.
#pragma once

#include <vector>

#include "helm/installation.hpp"

namespace tempo_admission::helm {

// `chart` is used where nothing in a file says which one it is. The installations point into the
// values. Adds to `result` the values of which nobody says whose they are, and duplicate keys.
[[nodiscard]] std::vector<Installation> installations_in(const ReleaseValues& values,
                                                         const ChartVersion& chart,
                                                         const Texts& texts, TenantFiles& result);

}  // namespace tempo_admission::helm
