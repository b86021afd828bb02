// Defaults that another version of Tempo has: what an upgrade changes without a word.
#include <array>
#include <optional>
#include <string>

#include "tempo/config/rules/config_rule.hpp"
#include "tempo/findings/messages.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo/schema/schema.hpp"
#include "tempo/schema/tempo_fields.hpp"
#include "tempo_admission/tempo/findings.hpp"

namespace tempo_admission::tempo {
namespace code {

constexpr FindingInfo config_changed_default{
    .code = "config/changed-default",
    .effect = Effect::warning,
    .meaning = "`check --upgrade`: the new version has another default, and the file sets nothing",
    .why = R"(
The file stays as it is, and Tempo does something else after the upgrade. Set the field to keep what
runs now; this needs no hurry, and no restart before the upgrade.)",
    .bad = {"version=3.0 upgrade-from=2.10", R"(
query_frontend:
  metrics: {max_duration: 3h})"},
    .good = {"version=3.0 upgrade-from=2.10", R"(
distributor: {retry_after_on_resource_exhausted: 0s}
overrides:
  defaults:
    ingestion: {rate_limit_bytes: 15000000, burst_size_bytes: 20000000}
query_frontend:
  query_end_cutoff: 0s
  metrics: {max_duration: 3h, query_backend_after: 30m})"},
};

}  // namespace code

namespace {

// Blocks of 3.0's architecture: nobody depends on what they did before, unless the file has them.
bool is_of_interest(std::string_view path, const ConfigValues& values) {
  const auto block = path.substr(0, path.find('.'));
  return (block != "live_store" && block != "block_builder") || values.mentions(block);
}

bool is_set(const std::string& path, const ConfigValues& values) {
  if (values.at(path).from != ConfigValue::From::default_value) return true;
  if (!values.has_legacy_overrides() || !path.starts_with(defaults_prefix)) return false;
  const auto* limit = Schema::compiled_in().find(path.substr(defaults_prefix.size()));
  if (limit == nullptr) return false;
  const auto flat = "overrides.<legacy>." + std::string(name_in(Format::legacy, *limit));
  return values.at(flat).from == ConfigValue::From::file;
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
        old != nullptr && !old->default_value.empty() && old->default_value != row.default_value;
    if (!is_changed || !is_of_interest(path, values) || is_set(path, values)) continue;
    reading.report().add(
        code::config_changed_default, values.place_for(path), Path{.name = path}, [&] {
          return Message{quoted(path) + " is " + std::string(row.default_value) +
                             " by default in Tempo " + version + ", not " +
                             std::string(old->default_value),
                         "set it to " + std::string(old->default_value) + " to keep what runs now"};
        });
  }
}

FindingList config_upgrade_findings() {
  static constexpr std::array list = {&code::config_changed_default};
  return list;
}

}  // namespace tempo_admission::tempo
