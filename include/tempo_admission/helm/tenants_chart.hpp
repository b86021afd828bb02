// Inspects a release of this project's tempo-tenants chart without rendering it.
#pragma once

#include <string>

#include "tempo_admission/helm/rendering.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::helm {

// Returns the values that tempo-tenants receives, also as a subchart. Returns null if the release
// does not include that chart.
[[nodiscard]] const yaml::Value* find_tenants_chart_values(const ReleaseValues& values);

// Returns the name of the ConfigMap that tempo-tenants renders the limits into, or "" if there is
// none.
[[nodiscard]] std::string limits_config_map_name(const ReleaseValues& values);

}  // namespace tempo_admission::helm
