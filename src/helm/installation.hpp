// The values of one installation of a chart of Tempo, and the steps from them to Tempo's files.
#pragma once

#include <optional>
#include <string>
#include <vector>
#include "helm/chart_config.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/helm/charts.hpp"
#include "tempo_admission/helm/release.hpp"
#include "tempo_admission/helm/rendering.hpp"
#include "tempo_admission/helm/tenant_file.hpp"
#include "tempo_admission/helm/texts.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::helm {

// A key that holds tenants or a part of tempo.yaml in some version of a chart.
struct Found {
  const yaml::Member* member = nullptr;
  std::string path;               // "spec.values.tempo.per_tenant_overrides"
  std::string label;              // the chart's
  const ChartKey* row = nullptr;  // null: this version of the chart does not read it
};

struct Installation {
  const yaml::Value* values = nullptr;    // all that the chart gets, merged
  std::string root = {};                  // their path: "" or "spec.values."
  std::string chart = {};                 // "tempo-distributed"; empty if nobody says which
  std::optional<std::string> label = {};  // "tempo-distributed-2.26.2", if the version is known
  // The outermost `global.extraArgs`, which Helm passes down to subcharts; null if there is none.
  const yaml::Value* global_args = nullptr;
  const yaml::Value* outer_global = nullptr;  // `global` at the top of the release's values
  const Release* release = nullptr;           // that the values are of; never null
  std::string image_tag = {};                 // as in Settings
  Position start = {};                        // of the release
  bool is_complete = true;  // false if the chart gets more values, which could not be read
  bool is_named = false;    // `chart` is what the release or the caller says, and not a guess
  std::vector<Found> keys = {};
};

// `chart` is used where nothing in a file says which one it is. The installations point into the
// values. Adds to `result` the values of which nobody says whose they are.
[[nodiscard]] std::vector<Installation> installations_in(const ReleaseValues& values,
                                                         const ChartVersion& chart,
                                                         const Texts& texts, TenantFiles& result);

// As RunningTempo::of_chart has it. `values` are those for one of its possible releases.
[[nodiscard]] std::string tempo_of_chart(const Installation& installation,
                                         const ChartValues& values);

// The image and the flags of its pods. `values` are those for one of its possible releases.
[[nodiscard]] RunningTempo running_tempo(const Installation& installation,
                                         const ChartValues& values, const Texts& texts);

// The values as the chart reads them whose files are made: that for the target of an upgrade, or
// else today's.
[[nodiscard]] ChartValues values_to_read(const ChartValues& today, const Settings& settings);

// As RunningTempo::bundled_store has it.
[[nodiscard]] std::string bundled_store_of(const ChartValues& values);

// The release that the label names. Without a label, the newest release for each version of Tempo,
// as far as no other one reads more of the values; oldest first. Never empty.
[[nodiscard]] std::vector<ChartValues> possible_releases(const Installation& installation);

// Adds its tempo.yaml, with the keys that the chart ignores. `releases` are the possible ones.
void add_config(const Installation& installation, const std::vector<ChartValues>& releases,
                const Texts& texts, const Settings& settings, TenantFiles& result);

// Adds the ConfigMaps and Secrets that the values ask the chart to print as well. One that may hold
// a file of Tempo, and that only Helm can finish, is added as unread.
void add_extra_objects(const Installation& installation, const ChartValues& values, Texts& texts,
                       TenantFiles& result);

}  // namespace tempo_admission::helm
