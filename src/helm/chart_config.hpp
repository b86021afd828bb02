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

// Returns the values key that controls the tempo.yaml field at `path`. The key is relative to the
// chart's values, and has no position. It is under `tempo.structuredConfig` if the user has set the
// field there, or if none of `fields` copies a value into it.
[[nodiscard]] ValuesKey find_values_key(std::string_view path, const ChartValues& values,
                                        std::span<const ChartField> fields);

// Builds tempo.yaml from the `fields` whose conditions hold. Only values that the user wrote have a
// source position; a block that the user enabled gets the position of the enabling key. `passage`
// records what Helm changes.
[[nodiscard]] yaml::Value chart_config(const ChartValues& values,
                                       std::span<const ChartField> fields, Passage& passage);

// Returns the values path that a field is copied from, or "" if the field is a constant or a list.
[[nodiscard]] std::string_view source_of(const yaml::Value& field);

}  // namespace tempo_admission::helm
