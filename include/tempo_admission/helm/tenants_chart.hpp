// What others need to know of a release of our own chart tempo-tenants before it is rendered.
#pragma once

#include <string>

#include "tempo_admission/helm/rendering.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::helm {

// Those that the chart gets, also below an umbrella chart; null if the release does not have it.
[[nodiscard]] const yaml::Value* values_of_tenants_chart(const ReleaseValues& values);

// The ConfigMap in which it renders the limits of these values; empty if it renders none.
[[nodiscard]] std::string config_map_of_limits(const ReleaseValues& values);

}  // namespace tempo_admission::helm
