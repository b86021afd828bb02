// How each version of Tempo's charts uses its values, as scripts/chart_data.py recorded it in
// charts/*.yaml. These functions are thread-safe. Here a "release" is a version of a chart, and its
// "label" is NAME-VERSION, such as "tempo-1.23.0".
//
// In those files, `releases` groups the chart's versions by the Tempo version that they install.
// Every other key is a range of chart versions, with the facts that apply to all of them:
//   keys        the keys of each mapping; a mapping that is not listed is free-form
//   fields      the fields of tempo.yaml, grouped by their conditions
//   containers  the values that hold the flags and the image tag of each Tempo container, and the
//               `flags` that the chart adds to it, grouped by their condition
//   defaults    the chart's default values, as far as `fields` and `containers` need them
//   templates   the digest of the chart's default `config`
//
// charts/*.shapes.yaml, from scripts/chart_shapes.py, has similar ranges:
//   blocks            keys that must be a mapping or Helm fails, grouped by their condition
//   mappings, lists   keys that must have that shape, or be empty or false
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/base/words.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::helm {

// The condition "PATH" holds if a template's `if` treats that value as true, "PATH?" if the value
// is not null, and "PATH=WORD" if it equals WORD. A leading "!" negates it.
using Conditions = std::vector<std::string_view>;

struct ChartField {
  std::string_view path;
  // The field's value, which may contain placeholders for the user's values. "==PATH" stands for
  // the value at PATH as toYaml writes it. "=PATH" stands for that value printed without toYaml.
  const yaml::Value* value = nullptr;
  Conditions conditions;
};

struct ChartContainer {
  std::string_view name;
  // The paths of the values that hold the container's flags, in command-line order.
  std::vector<std::string_view> arguments;
  // The paths of the values that may hold the image tag. The first that is set wins.
  std::vector<std::string_view> tags;
  Conditions conditions;
  // Each key is a condition, under which the chart adds the flags in its list.
  std::span<const yaml::Member> conditional_flags;

  // Returns whether the chart's `defaults` block applies to this container's pod.
  [[nodiscard]] bool takes_defaults() const { return is_one_of("defaults.extraArgs", arguments); }
  // Returns the top-level values key of this container, such as "backendWorker".
  [[nodiscard]] std::string_view top_level_values_key() const {
    return tags.front().substr(0, tags.front().find('.'));
  }
};

struct RequiredValueType {
  std::string_view path;
  bool is_list = false;
  bool may_be_empty = false;
  // The `enabled` keys, separated by spaces, that the user must turn on before the chart reads
  // `path`.
  std::string_view required_switches = {};
};

// The built-in data about one version of a chart. All views and pointers are valid for the life of
// the program.
struct ChartRelease {
  std::string_view name;     // "tempo-distributed"
  std::string_view version;  // "2.26.2"
  std::string_view tempo;    // "2.10.7"
  std::map<std::string_view, std::vector<std::string_view>> keys = {};
  std::vector<ChartField> fields = {};  // nested fields come before their parent mappings
  std::vector<ChartContainer> containers = {};
  yaml::Value defaults = {};
  std::vector<RequiredValueType> shapes = {};

  [[nodiscard]] std::string label() const { return std::string(name) + '-' + std::string(version); }
  // Returns whether the mapping at `parent` has a fixed set of keys that does not include `key`.
  [[nodiscard]] bool ignores(std::string_view parent, std::string_view key) const;
  // Returns whether the chart reads the key at `path`: neither it nor an ancestor is ignored.
  [[nodiscard]] bool reads(std::string_view path) const;
  // Returns the port that the chart's probes and Services expect, or nullopt if it is not known.
  [[nodiscard]] std::optional<std::int64_t> default_http_port() const;
  [[nodiscard]] std::string_view tempo_minor() const { return tempo.substr(0, tempo.rfind('.')); }
};

// Returns whether a chart label is in a range such as "tempo >=1.8.0 <2.0.0". The range must be
// valid.
[[nodiscard]] bool is_in_range(std::string_view label, std::string_view range);

// Stands for the Tempo version of a chart that is older than the built-in chart data.
// tempo::parse_version() accepts this string.
inline constexpr std::string_view tempo_before_records = "older than 2.4";

using SharedRelease = std::shared_ptr<const ChartRelease>;

// Returns the newest known chart version that is not newer than `label`, or else the oldest known
// one. The label must belong to one of Tempo's charts.
[[nodiscard]] SharedRelease nearest_release(std::string_view label);

// Returns the built-in data about how tempo-operator renders a "TempoStack", a "TempoMonolithic" or
// one "tenant". The data has the same form as that of a chart. Its `fields` are in the order in
// which they must be applied.
[[nodiscard]] SharedRelease operator_release(std::string_view section);

// Returns whether the built-in chart data has exactly this version.
[[nodiscard]] bool is_recorded(std::string_view label);

// Returns whether the built-in chart data has this version or an earlier one. The nearest of those
// is then trusted, except that the chart may read more keys.
[[nodiscard]] bool has_nearest_record(std::string_view label);

// Returns whether `label` is the newest version in the built-in chart data, or a later one.
[[nodiscard]] bool is_at_end_of_records(std::string_view label);

// Returns the Tempo version that a chart version installs, such as "2.10.7". For a chart version
// that is newer than the built-in chart data, the result is a lower bound, such as "3.1.2 or
// later". tempo::parse_version() accepts both forms.
[[nodiscard]] std::string tempo_of(std::string_view label);

// Returns all known versions of one of Tempo's charts, oldest first. Only their names and versions
// are filled in.
[[nodiscard]] std::span<const ChartRelease> known_releases(std::string_view name);

// Returns the newest version of each chart for each minor version of Tempo, oldest first within a
// chart.
[[nodiscard]] std::span<const SharedRelease> newest_releases();

// Returns the newest chart version that installs Tempo `minor` ("3.0"). If none installs it,
// returns the chart's newest version.
[[nodiscard]] SharedRelease find_release_for_tempo(std::string_view name, std::string_view minor);

// Like find_release_for_tempo(), but fills in only the name and versions, which is much cheaper.
[[nodiscard]] const ChartRelease& listed_release_for(std::string_view name, std::string_view minor);

// Finds the chart version from which the user copied `config`, by comparing it with each default
// `config` template and ignoring whitespace. Returns the first version of the newest range that
// matches, or null if none does.
[[nodiscard]] SharedRelease find_release_with_template(std::string_view name,
                                                       std::string_view config);

// For a key that `release` ignores, returns the chart versions that read it, such as "since 1.33.0"
// or "before 3.0.0". Returns nullopt if no version reads it.
[[nodiscard]] std::optional<std::string> describe_versions_reading_key(const ChartRelease& release,
                                                                       std::string_view parent,
                                                                       std::string_view key);

}  // namespace tempo_admission::helm
