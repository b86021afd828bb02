// The tempo.yaml that a chart's own template makes of a user's values. Knows nothing of what Tempo
// says about it.
#pragma once

#include <span>

#include "helm/chart_data.hpp"
#include "helm/chart_values.hpp"
#include "helm/passage.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::helm {

// Returns those of `fields` whose conditions hold. Only what the user wrote has a source; a block
// that the user switched on counts as written at the switch. `passage` notes what Helm changes.
[[nodiscard]] yaml::Value chart_config(const ChartValues& values,
                                       std::span<const ChartField> fields, Passage& passage);

// The path of the value that a field is a copy of; empty if it is a constant or a list.
[[nodiscard]] std::string_view source_of(const yaml::Value& field);

}  // namespace tempo_admission::helm
