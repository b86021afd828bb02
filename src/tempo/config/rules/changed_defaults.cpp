// Defaults that another version of Tempo has: what an upgrade changes without a word.
#include <algorithm>
#include <optional>
#include <string>

#include "tempo/config/rules/config_rule.hpp"
#include "tempo/findings/messages.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo/schema/schema.hpp"
#include "tempo/schema/tempo_fields.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/findings.hpp"

namespace tempo_admission::tempo {
namespace {

// Blocks of 3.0's architecture: nobody depends on what they did before, unless the file has them.
bool is_of_interest(std::string_view path, const ConfigValues& values) {
  const auto block = path.substr(0, path.find('.'));
  return (block != "live_store" && block != "block_builder") || values.mentions(block);
}

// A field whose Go type changes gets another spelling of "not set".
bool is_other_default(std::string_view old, std::string_view now) {
  const auto is_unset = [](std::string_view value) {
    return value == "null" || value == "\"\"" || value == "[]" || value == "false";
  };
  return !old.empty() && old != now && !(is_unset(old) && is_unset(now));
}

// Where this file sets the field: limits have other names in the flat format.
std::string path_to_set(const std::string& path, const ConfigValues& values) {
  if (!values.has_legacy_overrides() || !path.starts_with(defaults_prefix)) return path;
  const auto* limit = Schema::compiled_in().find(path.substr(defaults_prefix.size()));
  if (limit == nullptr) return path;
  return "overrides.<legacy>." + std::string(name_in(Format::legacy, *limit));
}

bool is_set(const std::string& path, const ConfigValues& values) {
  return values.at(path).from != ConfigValue::From::default_value ||
         values.at(path_to_set(path, values)).from == ConfigValue::From::file;
}

// With the old defaults of these fields, each alone and all together, a real Tempo 3.0.3 took a
// trace, found it and answered metrics queries. A default can depend on another one, so no other
// old value is advised.
constexpr auto restorable_in_3_0 = std::to_array<std::string_view>({
    "distributor.retry_after_on_resource_exhausted",
    "live_store.complete_block_concurrency",
    "live_store.complete_block_timeout",
    "live_store.flush_check_period",
    "live_store.max_block_bytes",
    "live_store.max_block_duration",
    "overrides.defaults.ingestion.burst_size_bytes",
    "overrides.defaults.ingestion.rate_limit_bytes",
    "query_frontend.metrics.max_duration",
});

void add_advice(const std::string& path, std::string_view old_value, const ConfigValues& values,
                Message& words) {
  if (minor_of(values.version()) != Version::v3_0 ||
      std::ranges::find(restorable_in_3_0, path) == restorable_in_3_0.end())
    return;
  const auto place = path_to_set(path, values);
  if (place != path) words.hint_paths = {path_in_file(place)};
  words.hint = "set " + (place == path ? "it" : quoted_excerpt(path_in_file(place))) + " to " +
               std::string(old_value) + " to keep what runs now";
}

}  // namespace

void check_changed_defaults(const ConfigReading& reading) {
  const auto before = reading.settings().upgraded_from;
  if (!before) return;
  const auto& values = reading.values();
  const std::string version(to_string(reading.version()));
  std::vector<std::string_view> blocks;
  for (const FieldRow& row : config_fields().root().rows) {
    blocks.resize(row.depth);
    blocks.push_back(row.name);
    if (!row.known_to(reading.version()) || row.default_value.empty()) continue;
    std::string path;
    for (const auto block : blocks) path += (path.empty() ? "" : ".") + std::string(block);
    const auto* old = find_config_field(path, *before);
    const bool is_changed =
        old != nullptr && is_other_default(old->default_value, row.default_value);
    if (!is_changed || !is_of_interest(path, values) || is_set(path, values)) continue;
    reading.report().add(
        code::config_changed_default, values.place_for(path), Path{.name = path}, [&] {
          Message words{quoted_excerpt(path) + " is " + std::string(row.default_value) +
                            " by default in Tempo " + version + ", not " +
                            std::string(old->default_value),
                        ""};
          add_advice(path, old->default_value, values, words);
          return words;
        });
  }
}

}  // namespace tempo_admission::tempo
