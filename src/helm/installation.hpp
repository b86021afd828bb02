// The values of one installation of a Tempo chart, and the steps that turn them into Tempo's files.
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

// A key that was found in the user's values, and from which some version of a chart reads tenants
// or a part of tempo.yaml.
struct Found {
  const yaml::Member* member = nullptr;
  std::string path;               // "spec.values.tempo.per_tenant_overrides"
  std::string label;              // the chart's NAME-VERSION, known or assumed
  const ChartKey* row = nullptr;  // null if this chart version does not read the key
};

struct Installation {
  const yaml::Value* values = nullptr;    // the merged values that the chart receives
  std::string root = {};                  // their path in the file: "" or e.g. "spec.values."
  std::string chart = {};                 // e.g. "tempo-distributed"; empty if unknown
  std::optional<std::string> label = {};  // "tempo-distributed-2.26.2", if the version is known
  // The outermost `global.extraArgs`, which Helm passes down to subcharts; null if there is none.
  const yaml::Value* global_args = nullptr;
  const yaml::Value* outer_global = nullptr;  // `global` at the top of the release's values
  const Release* release = nullptr;           // never null
  std::string image_tag = {};                 // see Settings::image_tag
  Position start = {};                        // the position of the release
  bool is_complete = true;  // false if the chart also gets values that could not be read
  bool is_named = false;    // `chart` was specified by the release or caller, not guessed
  std::vector<Found> keys = {};
};

// Finds the installations of Tempo's charts in the values; the results point into `values`. `chart`
// is used if no file specifies the chart. Values that cannot be attributed to a chart are added to
// `result.unread`.
[[nodiscard]] std::vector<Installation> installations_in(const ReleaseValues& values,
                                                         const ChartVersion& chart,
                                                         const Texts& texts, TenantFiles& result);

// Returns the Tempo version that the chart installs by default. `values` is one result of
// possible_releases().
[[nodiscard]] std::string tempo_of_chart(const Installation& installation,
                                         const ChartValues& values);

// Returns the images and flags of the installation's pods. `values` is one result of
// possible_releases().
[[nodiscard]] RunningTempo running_tempo(const Installation& installation,
                                         const ChartValues& values, const Texts& texts);

// Returns the user's values paired with the chart version to render. With --upgrade, that is the
// chart for the target Tempo version. Otherwise it is the current chart version.
[[nodiscard]] ChartValues values_to_read(const ChartValues& current, const Settings& settings);

// Returns "MinIO" if the chart installs that object store, or else "".
[[nodiscard]] std::string bundled_store_of(const ChartValues& values);

// Returns the chart versions that may be installed, oldest first; never empty. If the installation
// specifies its chart version, there is one result. Otherwise the results are the versions from
// newest_releases() that best fit the keys in the values.
[[nodiscard]] std::vector<ChartValues> possible_releases(const Installation& installation);

// Adds the installation's tempo.yaml to `result`, with findings for the keys that the chart
// ignores. `releases` comes from possible_releases().
void add_config(const Installation& installation, const std::vector<ChartValues>& releases,
                const Texts& texts, const Settings& settings, TenantFiles& result);

// Adds the ConfigMaps and Secrets from `extraObjects`. An object that may hold one of Tempo's
// files, but contains a template that only Helm can render, is added to `result.unread`.
void add_extra_objects(const Installation& installation, const ChartValues& values, Texts& texts,
                       TenantFiles& result);

}  // namespace tempo_admission::helm
