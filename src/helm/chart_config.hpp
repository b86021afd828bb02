// The tempo.yaml that a chart's own template makes of a user's values. Knows nothing of what Tempo
// says about it.
#pragma once

#include <span>
#include <string_view>
#include "helm/chart_data.hpp"
#include "helm/passage.hpp"
#include "tempo_admission/helm/tenant_file.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::helm {

// A user's values as the templates of one release of a chart see them: over the chart's own.
struct ChartValues {
  SharedRelease release;
  const yaml::Value* users = nullptr;

  // The value at a path; a null if neither the user nor the chart has one.
  [[nodiscard]] yaml::Value at(std::string_view path) const;
  [[nodiscard]] bool hold(const Conditions& conditions) const;
};

inline constexpr std::string_view structured_config_key = "tempo.structuredConfig";
inline constexpr std::string_view ballast_key = "tempo.memBallastSizeMbs";
inline constexpr int default_ballast_mebibytes = 1024;

// The key that decides the field at `path`, from the top of the values and without a position. It
// is below `structured_config_key` if the user has set the field there, or none of `fields` copies
// it.
[[nodiscard]] ValuesKey find_values_key(std::string_view path, const ChartValues& values,
                                        std::span<const ChartField> fields);

// Returns those of `fields` whose conditions hold. Only what the user wrote has a source; a block
// that the user switched on counts as written at the switch. `passage` notes what Helm changes.
[[nodiscard]] yaml::Value chart_config(const ChartValues& values,
                                       std::span<const ChartField> fields, Passage& passage);

// The path of the value that a field is a copy of; empty if it is a constant or a list.
[[nodiscard]] std::string_view source_of(const yaml::Value& field);

}  // namespace tempo_admission::helm
