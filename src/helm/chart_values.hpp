// A user's values as the templates of one release of a chart see them: over the chart's own. Knows
// nothing of what the templates make of them.
#pragma once

#include <string_view>

#include "helm/chart_data.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::helm {

struct ChartValues {
  SharedRelease release;
  const yaml::Value* users = nullptr;

  // The value at a path; a null if neither the user nor the chart has one.
  [[nodiscard]] yaml::Value at(std::string_view path) const;
  [[nodiscard]] bool hold(const Conditions& conditions) const;
};

}  // namespace tempo_admission::helm
