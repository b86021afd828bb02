#include "helm/chart_values.hpp"

#include <algorithm>

#include "helm/value_trees.hpp"
#include "tempo_admission/helm/texts.hpp"

namespace tempo_admission::helm {

yaml::Value ChartValues::at(std::string_view path) const {
  yaml::Value value;
  if (const auto* own = find_path(release->defaults, path)) value = *own;
  if (const auto* written = find_path(*users, path)) overlay(value, *written, Nulls::remove);
  return value;
}

bool ChartValues::hold(const Conditions& conditions) const {
  return std::ranges::all_of(conditions, [this](std::string_view condition) {
    const bool is_negated = condition.starts_with('!');
    if (is_negated) condition.remove_prefix(1);
    const auto equals = condition.find('=');
    const yaml::Value value = at(condition.substr(0, equals));
    const bool holds = equals == std::string_view::npos
                           ? is_true(&value)
                           : string_of(&value) == condition.substr(equals + 1);
    return holds != is_negated;
  });
}

}  // namespace tempo_admission::helm
