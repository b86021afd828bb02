// Rules about a field's value, beyond its type. Knows nothing of how the value was read.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "tempo/findings/path.hpp"
#include "tempo/findings/report.hpp"
#include "tempo/schema/schema.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/field.hpp"
#include "tempo_admission/tempo/scoped_edit.hpp"
#include "tempo_admission/tempo/settings.hpp"
#include "tempo_admission/tempo/tenant.hpp"
#include "tempo_admission/yaml/go_document.hpp"

namespace tempo_admission::tempo {

// A field that was read, with what a rule may look at and where it reports. All members are
// borrowed for the call.
struct Reading {
  const OverridesSettings& settings;
  Report& report;
  std::string_view tenant;
  const Path& path;
  yaml::GoNode node;
  const FieldValue& value;
  std::span<const yaml::GoNode> before = {};  // what else is merged into the same Go map
  LimitsOf whose = LimitsOf::tenant;

  // True for a default in tempo.yaml. `tenant` is then the path of the block that holds it.
  [[nodiscard]] bool is_default() const { return whose == LimitsOf::defaults; }
  // True if the version that reads the file is one of these; see VersionNotes.
  [[nodiscard]] bool is_among(VersionSet versions) const {
    return report.versions().is_among(settings.version, versions);
  }
  [[nodiscard]] bool is_stopped_in(VersionSet versions) const {
    return report.versions().stops(settings.version, versions);
  }
};

// For what Tempo refuses in a tenant's entry. It never validates its defaults, so a default gets
// the warning overrides/unchecked-value instead.
template <class MakeWords>
void refuse_in_tenant(const FindingInfo& refused, const Reading& reading, Position position,
                      const Path& path, MakeWords&& make_message) {
  reading.report.add(reading.is_default() ? code::overrides_unchecked_value : refused, position,
                     path, [&] {
                       Message words = make_message();
                       if (reading.is_default())
                         words.message += "; Tempo loads its defaults unchecked";
                       return words;
                     });
}

// For what newer versions of Tempo refuse and older ones load unchecked. Reports `refused` if this
// version is `since` or newer, else the warning overrides/unchecked-value.
template <class MakeWords>
void refuse_since(Version since, const FindingInfo& refused, const Reading& reading,
                  Position position, const Path& path, MakeWords&& make_message) {
  if (reading.is_default() || reading.is_stopped_in(VersionSet::since(since)))
    return refuse_in_tenant(refused, reading, position, path,
                            std::forward<MakeWords>(make_message));
  reading.report.add(code::overrides_unchecked_value, position, path, [&] {
    Message words = make_message();
    words.message += "; Tempo " + std::string(to_string(reading.settings.version)) +
                     " loads it unchecked, but " + std::string(to_string(since)) + " refuses it";
    return words;
  });
}

// Go's durations are nanoseconds.
inline constexpr std::int64_t second = 1'000'000'000;

// Returns the value of a key; empty if the block lacks it or is not a mapping.
[[nodiscard]] inline yaml::GoNode value_at(yaml::GoNode block, std::string_view name) {
  if (block.kind() != yaml::NodeKind::mapping) return {};
  for (std::size_t i = 0; i < block.size(); ++i)
    if (const auto entry = block.entry(i); entry.key.as_string() == name) return entry.value;
  return {};
}

// A check of one field; it must not keep the Reading.
struct FieldRule {
  std::string_view path;  // scoped, as in the schema; for a list of mappings, the list's own path
  void (*check)(const Reading& reading);
};

// What Tempo's runtime validators refuse and what users regret, by subject.
[[nodiscard]] const std::vector<FieldRule>& validator_rules();
[[nodiscard]] const std::vector<FieldRule>& limit_rules();
[[nodiscard]] const std::vector<FieldRule>& generator_rules();
[[nodiscard]] const std::vector<FieldRule>& filter_policy_rules();
[[nodiscard]] const std::vector<FieldRule>& header_rules();
[[nodiscard]] const std::vector<FieldRule>& dedicated_column_rules();

// How many dedicated columns of a type each scope can store.
[[nodiscard]] std::size_t max_dedicated_columns(Version version, std::string_view type);

// For any number: reports fatal values, else negative, truncated, or durations without a unit.
void check_number(const FieldSpec& spec, const Reading& reading);

// Runs the rules of the field, looked up by its order in the table. Any thread may call it.
void check_rules(const FieldSpec& spec, const Reading& reading);

// Reports a number that is fatal on its own. Returns true if it did.
bool check_fatal_value(std::string_view path, const Reading& reading);

// Reports values that are fatal in combination. Call after all fields of the tenant were read.
void check_fatal_pairs(const Tenant& tenant, Version version, Format format, LimitsOf whose,
                       const Path& tenant_path, Report& report);

}  // namespace tempo_admission::tempo
