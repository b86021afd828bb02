// Finds the keys in a user's values that a chart version does not read, and suggests the intended
// keys.
#pragma once

#include <optional>
#include <string>
#include <vector>
#include "helm/chart_config.hpp"
#include "helm/chart_data.hpp"
#include "helm/value_trees.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/helm/rendering.hpp"
#include "tempo_admission/helm/texts.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::helm {

struct IgnoredKey {
  std::string parent;  // the path of the enclosing mapping; empty at the top level
  const yaml::Member* member = nullptr;

  [[nodiscard]] std::string path() const { return path_below(parent, member->key); }
};

// Returns the keys that the chart does not read; for an ignored block, only its topmost key. Skips
// keys that are empty, that define a YAML anchor, that come from an anchor, or that a template in
// the values may read.
[[nodiscard]] std::vector<IgnoredKey> ignored_keys(const ChartValues& values);

// Returns whether the key is ignored by every known version of this chart.
[[nodiscard]] bool is_ignored_by_all_chart_versions(const IgnoredKey& key,
                                                    const ChartRelease& release);

// For a key that `release` ignores, returns whether future chart versions will probably ignore it
// too. That is assumed if the key was removed, is misplaced, or is a typo of a sibling key.
[[nodiscard]] bool is_likely_ignored_by_future_charts(const IgnoredKey& key,
                                                      const ChartRelease& release);

// The chart version and values being checked, and the other facts needed to report an ignored key.
struct ChartContext {
  const ChartValues& values;
  const std::string& chart;  // the chart's name as messages show it
  const std::string& root;   // the path of the values in their file
  const Texts& texts;
  HasField has_field;
  FieldTakes field_takes;
  // The values are known to be for this chart version, so --fix may edit them.
  bool is_installed_release = false;
};

[[nodiscard]] Diagnostic diagnose_ignored_key(const IgnoredKey& key, const ChartContext& context);

// Describes the retention and storage settings that the user wrote under the ignored key, and the
// values that apply instead. An example is "in 'retention', 168h is written, and 24h applies".
[[nodiscard]] std::vector<std::string> describe_effective_defaults(const IgnoredKey& key,
                                                                   const ChartContext& context);

// Returns a finding if the retention is set only under a key that the chart no longer reads, so
// that the chart's default retention applies. Unlike ignored_keys(), this also looks below YAML
// anchors.
[[nodiscard]] std::optional<Diagnostic> check_retention_under_obsolete_key(
    const ChartContext& context);

// Returns a finding if the tenants' overrides are under a key from which this chart version no
// longer reads them, such as `overrides` instead of `per_tenant_overrides`.
[[nodiscard]] std::optional<Diagnostic> check_tenants_under_obsolete_key(
    const ChartContext& context);

}  // namespace tempo_admission::helm
