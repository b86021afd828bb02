// What each release of Tempo's charts does with its values, as scripts/chart_data.py recorded it in
// charts/*.yaml. Knows nothing of a user's values. Pure: any thread may call this.
//
// In those files, `releases` lists the chart's versions by the Tempo that they install. Every other
// key is a range of versions, with what holds for all of them:
//   keys        the keys of each mapping; a mapping that is not listed is free-form
//   fields      the fields of tempo.yaml, by their conditions
//   containers  the values that hold the flags and the tag of each container of Tempo
//   defaults    the chart's own values, as far as fields and containers need them
//   templates   the digest of the chart's own `config`
//
// charts/*.shapes.yaml has such ranges from scripts/chart_shapes.py:
//   blocks            the keys for which Helm fails unless they are a mapping, by their condition
//   mappings, lists   those for which it fails unless they have that shape, or are empty or false
//
// charts/*.reported.yaml has the same form, for releases whose files were not read. They are taken
// for the recorded release before them. A range there says that users have described their
// tempo.yaml, and adds to it. `complete_to` is the release up to which none is missing.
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

// "PATH" holds if the value is true for a template, "PATH=WORD" if it is that word. "!" negates.
using Conditions = std::vector<std::string_view>;

struct ChartField {
  std::string_view path;
  // In it, "==PATH" stands for that value as toYaml writes it, and "=PATH" for its printed text.
  const yaml::Value* value = nullptr;
  Conditions conditions;
};

struct ChartContainer {
  std::string_view name;
  std::vector<std::string_view> arguments;  // in the order of the command line
  std::vector<std::string_view> tags;       // the first that is set counts
  Conditions conditions;

  // Whether it gets what the block `defaults` adds to pods: its flags show that.
  [[nodiscard]] bool takes_defaults() const { return is_one_of("defaults.extraArgs", arguments); }
  // The key of the values for this container alone: "backendWorker".
  [[nodiscard]] std::string_view values_key() const {
    return tags.front().substr(0, tags.front().find('.'));
  }
};

struct ChartShape {
  std::string_view path;
  bool is_list = false;
  bool may_be_empty = false;
  std::string_view required_switches =
      {};  // switches that are off by default, with blanks between them
};

// Of a release of a chart. Each includes those before it.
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
  // Whether the mapping at `parent` has a fixed set of keys, and this is not one of them.
  [[nodiscard]] bool ignores(std::string_view parent, std::string_view key) const;
  // Whether it ignores neither the key at this path nor one above it.
  [[nodiscard]] bool reads(std::string_view path) const;
  // The port that the chart's probes and Services expect; nullopt if the records have none.
  [[nodiscard]] std::optional<std::int64_t> default_http_port() const;
  [[nodiscard]] std::string_view tempo_minor() const { return tempo.substr(0, tempo.rfind('.')); }
};

// Whether the label is in a range such as "tempo >=1.8.0 <2.0.0", which must be valid.
[[nodiscard]] bool is_in_range(std::string_view label, std::string_view range);

// The Tempo of a chart that is older than the records. tempo::parse_version() reads it.
inline constexpr std::string_view tempo_before_records = "older than 2.4";

using SharedRelease = std::shared_ptr<const ChartRelease>;

// The newest known release of the label's chart that is not newer than the label, or else its
// oldest. The label must be of one of Tempo's charts.
[[nodiscard]] SharedRelease nearest_release(std::string_view label);

// The records of tempo-operator for "TempoStack", "TempoMonolithic" or "tenant". Their fields are
// in the order in which they apply.
[[nodiscard]] SharedRelease operator_release(std::string_view section);

[[nodiscard]] Known known_of(std::string_view label);
[[nodiscard]] inline bool is_recorded(std::string_view label) {
  return known_of(label) == Known::all;
}

// Whether releases that are not known here may follow this one.
[[nodiscard]] bool is_past_complete_records(std::string_view label);

// "2.10.7"; or "3.0.3 or later", which tempo::parse_version() reads, if the release is not known
// and the next known one does not settle it.
[[nodiscard]] std::string tempo_of(std::string_view label);

// All known releases of one of Tempo's charts, ascending. Only their names and versions are set.
[[nodiscard]] std::span<const ChartRelease> known_releases(std::string_view name);

// Of the releases whose tempo.yaml is known, the newest of each chart for each minor version of
// Tempo. Those of a chart ascend.
[[nodiscard]] std::span<const SharedRelease> newest_releases();

// The newest of the best known releases of the chart for the Tempo `minor` ("3.0"), or else its
// newest of all.
[[nodiscard]] SharedRelease find_release_for_tempo(std::string_view name, std::string_view minor);

// Returns the same release with only its name and versions, which is much cheaper.
[[nodiscard]] const ChartRelease& listed_release_for(std::string_view name, std::string_view minor);

// The newest release of this chart whose own `config` is this template, apart from blanks; null if
// there is none.
[[nodiscard]] SharedRelease find_release_with_template(std::string_view name,
                                                       std::string_view config);

// For a key that `release` ignores: "since 1.33.0" or "before 3.0.0". nullopt if no version of the
// chart reads the key.
[[nodiscard]] std::optional<std::string> describe_versions_reading_key(const ChartRelease& release,
                                                                       std::string_view parent,
                                                                       std::string_view key);

}  // namespace tempo_admission::helm
