// What others need to know of a release of our own chart tempo-tenants before it is rendered.
#pragma once

#include <string>

#include "tempo_admission/helm/rendering.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::helm {

// Those that the chart gets, also below an umbrella chart; null if the release does not have it.
[[nodiscard]] const yaml::Value* find_tenants_chart_values(const ReleaseValues& values);

// The ConfigMap in which it renders the limits of these values; empty if it renders none.
[[nodiscard]] std::string limits_config_map_name(const ReleaseValues& values);

}  // namespace tempo_admission::helm
