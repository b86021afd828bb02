// Reads a `config` with which the values replace the chart's template of tempo.yaml.
#pragma once

#include <string_view>

#include "helm/chart_config.hpp"

namespace tempo_admission::helm {

// Returns whether tempo.yaml comes from the user's own `config` or from outside the release, so
// that the chart's template says nothing about it.
[[nodiscard]] bool replaces_chart_config(const ChartValues& values);

// Returns false if the user's own tempo.yaml is known not to use the value at the path `source`.
[[nodiscard]] bool may_reach_config(const ChartValues& values, std::string_view source);

// Returns whether the values' own `config` prints the value at the path `source` with toYaml.
[[nodiscard]] bool own_config_prints_as_yaml(const ChartValues& values, std::string_view source);

// Returns whether the template writes the value at the path `source` under the last key of `field`,
// a path in tempo.yaml. The template is not evaluated, so this goes by the key next to the value.
[[nodiscard]] bool template_writes_field(std::string_view config, std::string_view source,
                                         std::string_view field);

}  // namespace tempo_admission::helm
