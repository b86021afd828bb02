// How each version of Tempo's charts uses its values, as scripts/chart_data.py recorded it in
// charts/*.yaml. These functions are thread-safe. Here a "release" is a version of a chart, and its
// "label" is NAME-VERSION, such as "tempo-1.23.0".
//
// In those files, `releases` groups the chart's versions by the Tempo version that they install.
// Every other key is a range of chart versions, with the facts that apply to all of them:
//   keys        the keys of each mapping; a mapping that is not listed is free-form
//   fields      the fields of tempo.yaml, grouped by their conditions
//   containers  the values that hold the flags and the image tag of each Tempo container
//   defaults    the chart's default values, as far as `fields` and `containers` need them
//   templates   the digest of the chart's default `config`
//
// charts/*.shapes.yaml, from scripts/chart_shapes.py, has similar ranges:
//   blocks            keys that must be a mapping or Helm fails, grouped by their condition
//   mappings, lists   keys that must have that shape, or be empty or false
//
// charts/*.reported.yaml has the same form, and covers releases whose files were not read. Each is
// treated like the last recorded release before it. A range there means that users have described
// the tempo.yaml of those releases, and adds to it. Up to `complete_to`, no release is missing.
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

// The condition "PATH" holds if a template's `if` treats that value as true, and "PATH=WORD" if the
// value equals WORD. A leading "!" negates it.
using Conditions = std::vector<std::string_view>;

struct ChartField {
  std::string_view path;
  // May contain placeholders: "==PATH" is the value at PATH as toYaml writes it, and "=PATH" is
  // that value printed directly.
  const yaml::Value* value = nullptr;
  Conditions conditions;
};

struct ChartContainer {
  std::string_view name;
  std::vector<std::string_view> arguments;  // values paths of flags, in command-line order
  std::vector<std::string_view> tags;       // values paths of the image tag; the first set one wins
  Conditions conditions;

  // Returns whether the chart's `defaults` block applies to this container's pod.
  [[nodiscard]] bool takes_defaults() const { return is_one_of("defaults.extraArgs", arguments); }
  // Returns the top-level values key of this container, such as "backendWorker".
  [[nodiscard]] std::string_view values_key() const {
    return tags.front().substr(0, tags.front().find('.'));
  }
};

struct ChartShape {
  std::string_view path;
  bool is_list = false;
  bool may_be_empty = false;
  // Space-separated `enabled` keys that are off by default, and must be on for the shape to matter.
  std::string_view required_switches = {};
};

// How much is known about a chart version. Each level includes the previous ones.
enum class Known : std::uint8_t { nothing, tempo, config, all };

// All views and pointers are valid for the life of the program.
struct ChartRelease {
  std::string_view name;     // "tempo-distributed"
  std::string_view version;  // "2.26.2"
  std::string_view tempo;    // "2.10.7"
  Known known = Known::all;
  std::map<std::string_view, std::vector<std::string_view>> keys = {};
  std::vector<ChartField> fields = {};  // a field comes before the mappings that contain it
  std::vector<ChartContainer> containers = {};
  yaml::Value defaults = {};
  std::vector<ChartShape> shapes = {};

  [[nodiscard]] std::string label() const { return std::string(name) + '-' + std::string(version); }
  // Returns whether the mapping at `parent` has a fixed set of keys that does not include `key`.
  [[nodiscard]] bool ignores(std::string_view parent, std::string_view key) const;
  // Returns whether the chart reads the key at `path`: neither it nor an ancestor is ignored.
  [[nodiscard]] bool reads(std::string_view path) const;
  // Returns the port that the chart's probes and Services expect, or nullopt if it is not recorded.
  [[nodiscard]] std::optional<std::int64_t> default_http_port() const;
  [[nodiscard]] std::string_view tempo_minor() const { return tempo.substr(0, tempo.rfind('.')); }
};

// Returns whether a chart label is in a range such as "tempo >=1.8.0 <2.0.0". The range must be
// valid.
[[nodiscard]] bool is_in_range(std::string_view label, std::string_view range);

// The Tempo version of a chart that is older than the records. tempo::parse_version() accepts it.
inline constexpr std::string_view tempo_before_records = "older than 2.4";

using SharedRelease = std::shared_ptr<const ChartRelease>;

// Returns the newest known chart version that is not newer than `label`, or else the oldest known
// one. The label must belong to one of Tempo's charts.
[[nodiscard]] SharedRelease nearest_release(std::string_view label);

// Returns tempo-operator's records for "TempoStack", "TempoMonolithic" or "tenant". Their fields
// are in the order in which they apply.
[[nodiscard]] SharedRelease operator_release(std::string_view section);

[[nodiscard]] Known known_of(std::string_view label);
[[nodiscard]] inline bool is_recorded(std::string_view label) {
  return known_of(label) == Known::all;
}

// Returns whether the label is at or after `complete_to`, so that unknown chart versions may follow
// it.
[[nodiscard]] bool is_past_complete_records(std::string_view label);

// Returns the Tempo version that a chart version installs, such as "2.10.7". If the chart version
// is unknown and the next known one does not determine the answer, the result is like "3.0.3 or
// later", which tempo::parse_version() accepts.
[[nodiscard]] std::string tempo_of(std::string_view label);

// Returns all known versions of one of Tempo's charts, oldest first. Only their names and versions
// are filled in.
[[nodiscard]] std::span<const ChartRelease> known_releases(std::string_view name);

// Returns the newest version of each chart for each minor version of Tempo, oldest first within a
// chart. Only chart versions whose tempo.yaml is known are considered.
[[nodiscard]] std::span<const SharedRelease> newest_releases();

// Returns the newest chart version that installs Tempo `minor` ("3.0"), preferring those whose
// tempo.yaml is known. If none installs it, returns the chart's newest version.
[[nodiscard]] SharedRelease find_release_for_tempo(std::string_view name, std::string_view minor);

// Like find_release_for_tempo(), but fills in only the name and versions, which is much cheaper.
[[nodiscard]] const ChartRelease& listed_release_for(std::string_view name, std::string_view minor);

// Returns a version of the chart whose default `config` template equals `config`, ignoring
// whitespace: the first version of the newest matching range. Returns null if there is none.
[[nodiscard]] SharedRelease find_release_with_template(std::string_view name,
                                                       std::string_view config);

// For a key that `release` ignores, returns the chart versions that read it, such as "since 1.33.0"
// or "before 3.0.0". Returns nullopt if no version reads it.
[[nodiscard]] std::optional<std::string> describe_versions_reading_key(const ChartRelease& release,
                                                                       std::string_view parent,
                                                                       std::string_view key);

}  // namespace tempo_admission::helm
