// Defaults that another version of Tempo has: what an upgrade changes without a word.
#include <algorithm>
#include <array>
#include <optional>
#include <string>

#include "tempo/config/rules/cache_clients.hpp"
#include "tempo/config/rules/config_rule.hpp"
#include "tempo/findings/messages.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo/schema/schema.hpp"
#include "tempo/schema/tempo_fields.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/findings.hpp"

namespace tempo_admission::tempo {
namespace {

// Blocks of 3.0's architecture: nobody depends on what they did in 2.x, unless the file has them.
bool is_of_interest(std::string_view path, Version before, const ConfigValues& values) {
  const auto block = path.substr(0, path.find('.'));
  return before >= Version::v3_0 || (block != "live_store" && block != "block_builder") ||
         values.mentions(block);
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

// With the old defaults of these fields, each alone and all together, a real Tempo took a trace,
// found it and answered metrics queries. A default can depend on another one, so no other old value
// is advised, and none for another version.
constexpr auto restoring_versions = VersionSet::of(Version::v3_0) | VersionSet::of(Version::v3_1);

struct Restorable {
  std::string_view path;
  std::string_view only_value = {};  // of a field that has had several defaults
};

constexpr auto restorable = std::to_array<Restorable>({
    {"distributor.retry_after_on_resource_exhausted"},
    {"live_store.complete_block_concurrency"},
    {"live_store.complete_block_timeout"},
    {"live_store.flush_check_period"},
    {"live_store.max_block_bytes"},
    {"live_store.max_block_duration"},
    {"overrides.defaults.ingestion.burst_size_bytes"},
    {"overrides.defaults.ingestion.rate_limit_bytes"},
    {"query_frontend.max_grpc_streaming_packet_size"},
    {"query_frontend.metrics.max_duration"},
    {"query_frontend.trace_by_id.blocks_per_shard"},
    {"storage.trace.block.version", "vParquet4"},
});

struct ChangedDefault {
  std::string_view path;
  std::string_view old_value;
  std::string_view value;
};

// The table of fields cannot show these changes of 3.1, which are in its release notes: the first
// field is new, and the default of the second is in the code that reads it.
constexpr auto unlisted_in_3_1 = std::to_array<ChangedDefault>({
    {"query_frontend.trace_by_id.blocks_per_shard", "0", "30"},
    {"overrides.defaults.read.metrics_spanonly_fetch", "false", "true"},
});

// A field that came with a default which cuts or refuses what passed before. Most new fields only
// name what Tempo did anyway, and the table of fields cannot tell the two apart. Sources:
// modules/distributor and modules/frontend of grafana/tempo.
struct NewLimit {
  std::string_view path;
  Version since;  // under any name
  std::string_view effect;
};

constexpr std::string_view cuts_attributes = "longer attributes are cut before they are stored";
constexpr auto new_limits = std::to_array<NewLimit>({
    {"distributor.max_span_attr_byte", Version::v2_7, cuts_attributes},
    {"distributor.max_attribute_bytes", Version::v2_7, cuts_attributes},
    {"query_frontend.max_query_expression_size_bytes", Version::v2_7, "longer queries are refused"},
    {"query_frontend.search.max_spans_per_span_set", Version::v2_7,
     "a search for more spans is refused"},
    {"query_frontend.metrics.max_intervals", Version::v2_9,
     "a metrics query with more steps is refused"},
});

Message words_for(const ChangedDefault& change, Version version) {
  return {quoted_excerpt(change.path) + " is " + std::string(change.value) +
              " by default in Tempo " + std::string(to_string(version)) + ", not " +
              std::string(change.old_value),
          ""};
}

void add_advice(const ChangedDefault& change, const ConfigValues& values, Message& words) {
  const auto* const row = std::ranges::find(restorable, change.path, &Restorable::path);
  if (!restoring_versions.contains(values.version()) || row == restorable.end()) return;
  if (!row->only_value.empty() && row->only_value != change.old_value) return;
  const std::string path(change.path);
  const auto place = path_to_set(path, values);
  if (place != path) words.hint_paths = {path_in_file(place)};
  words.hint = "set " + (place == path ? "it" : quoted_excerpt(path_in_file(place))) + " to " +
               std::string(change.old_value) + " to keep what runs now";
}

void report_unless_set(const ChangedDefault& change, const ConfigReading& reading) {
  const auto& values = reading.values();
  if (is_set(std::string(change.path), values)) return;
  reading.report().add(code::config_changed_default, values.place_for(change.path),
                       Path{.name = change.path}, [&] {
                         Message words = words_for(change, reading.version());
                         add_advice(change, values, words);
                         return words;
                       });
}

// The advice is that of Tempo's upgrade notes.
void check_memcached(const ClientBlock& client, const ConfigReading& reading) {
  constexpr auto changes = std::to_array<ChangedDefault>(
      {{"max_idle_conns", "16", "100"}, {"min_idle_conns_headroom_percentage", "0", "-1"}});
  for (const ChangedDefault& change : changes) {
    if (client.fields.has(change.path)) continue;
    reading.report().add(code::config_changed_default, position_of(client.fields.node()),
                         Path{.name = client.path}.below(change.path), [&] {
                           Message words = words_for(change, reading.version());
                           words.message += ": more connections to memcached stay open";
                           words.hint = "set it to " + std::string(change.old_value) +
                                        " to keep what runs now";
                           return words;
                         });
  }
}

void check_new_limits(Version before, const ConfigReading& reading) {
  for (const NewLimit& limit : new_limits) {
    if (before >= limit.since) continue;
    const auto* field = find_config_field(limit.path, reading.version());
    if (field == nullptr || is_set(std::string(limit.path), reading.values())) continue;
    reading.report().add(code::config_changed_default, reading.values().place_for(limit.path),
                         Path{.name = limit.path}, [&] {
                           Message words = words_for(
                               {limit.path, "unlimited", field->default_value}, reading.version());
                           words.message.append(": ").append(limit.effect);
                           words.hint = "raise it with the upgrade if you need more";
                           return words;
                         });
  }
}

void check_listed_defaults(Version before, const ConfigReading& reading) {
  std::vector<std::string_view> blocks;
  for (const FieldRow& row : config_fields().root().rows) {
    blocks.resize(row.depth);
    blocks.push_back(row.name);
    if (!row.known_to(reading.version()) || row.default_value.empty()) continue;
    std::string path;
    for (const auto block : blocks) path += (path.empty() ? "" : ".") + std::string(block);
    const auto* old = find_config_field(path, before);
    if (old != nullptr && is_other_default(old->default_value, row.default_value) &&
        is_of_interest(path, before, reading.values()))
      report_unless_set({path, old->default_value, row.default_value}, reading);
  }
}

}  // namespace

void check_changed_defaults(const ConfigReading& reading) {
  const auto before = reading.settings().upgraded_from;
  if (!before) return;
  check_listed_defaults(*before, reading);
  check_new_limits(*before, reading);
  if (*before >= Version::v3_1 || reading.version() < Version::v3_1) return;
  for (const ChangedDefault& change : unlisted_in_3_1) report_unless_set(change, reading);
  for (const ClientBlock& client : cache_clients(reading, "memcached"))
    check_memcached(client, reading);
}

}  // namespace tempo_admission::tempo
