// Renders tempo.yaml from a user's values, as the chart's default template would. It does not
// validate the result.
#pragma once

#include <span>
#include <string_view>
#include "helm/chart_data.hpp"
#include "helm/passage.hpp"
#include "tempo_admission/helm/tenant_file.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::helm {

// The user's values layered over the defaults of one chart version, as its templates see them.
struct ChartValues {
  SharedRelease release;
  const yaml::Value* users = nullptr;

  // Returns the effective value at `path`, or a YAML null if neither the user nor the chart sets
  // it.
  [[nodiscard]] yaml::Value at(std::string_view path) const;
  // Returns whether all of the conditions are true for these values.
  [[nodiscard]] bool hold(const Conditions& conditions) const;
};

inline constexpr std::string_view structured_config_key = "tempo.structuredConfig";
inline constexpr std::string_view ballast_key = "tempo.memBallastSizeMbs";
inline constexpr int default_ballast_mebibytes = 1024;

// Returns the key in the chart's values that the user must set to change the tempo.yaml field at
// `path`. The result has no position. The key is under `tempo.structuredConfig` if the user has
// already set the field there, or if the chart has no dedicated key for the field.
[[nodiscard]] ValuesKey find_values_key(std::string_view path, const ChartValues& values,
                                        std::span<const ChartField> fields);

// Builds tempo.yaml from the `fields` whose conditions hold. A value has a source position only if
// the user wrote it. A block that the user switched on gets the position of its `enabled` key.
// `passage` applies Helm's conversions to the values, and records a diagnostic for each change.
[[nodiscard]] yaml::Value chart_config(const ChartValues& values,
                                       std::span<const ChartField> fields, Passage& passage);

// Returns the values path that a field is copied from, or "" if the field is a constant or a list.
[[nodiscard]] std::string_view source_of(const yaml::Value& field);

}  // namespace tempo_admission::helm
