// Predicts how Tempo would react if the user moved a value to another key of the chart.
#pragma once

#include <string>
#include <vector>

#include "helm/chart_data.hpp"
#include "tempo_admission/helm/rendering.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::helm {

struct MoveOutcome {
  bool takes_effect = false;  // At least one setting would work.
  bool is_refused = false;    // No setting would work, and Tempo would not start.
  // The settings that would reach tempo.yaml and be errors there. Their paths are relative to the
  // moved key.
  std::vector<std::string> unknown_fields = {};
};

[[nodiscard]] MoveOutcome predict_move_outcome(const yaml::Value& value, const std::string& new_key,
                                               const ChartRelease& release, HasField has_field,
                                               FieldTakes field_takes);

}  // namespace tempo_admission::helm
