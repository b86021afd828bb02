// Tempo sometimes moves a setting:
//
//   compactor.compaction.block_retention       in Tempo 2
//   backend_worker.compaction.block_retention  in Tempo 3
//
// A limit on the older path is copied to the newer path, so that the limit survives an upgrade. The
// user gets a warning about the versions of Tempo to which the limit still does not apply.
#include "policy/load/moved_limits.hpp"

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "policy/model/model.hpp"
#include "policy/model/text_rule.hpp"
#include "policy/policy_reader.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/moved_fields.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::policy {
namespace {

using tempo::VersionSet;

// Returns the minor versions of Tempo that the policy is for, or an empty set if none is
// configured. A single version from the command line, the rule or the policy wins over the list
// `tempo.versions`.
VersionSet configured_tempo_versions(const TempoSettings& settings, const TextRule& rule) {
  for (const auto& pinned : {settings.from_flag, rule.tempo_version, settings.from_policy})
    if (pinned) return VersionSet::of(minor_of(pinned->version));
  VersionSet versions;
  for (const tempo::Version version : settings.versions)
    versions = versions | VersionSet::of(minor_of(version));
  return versions;
}

// Warns that the limit does not apply to these versions. Does nothing if the set is empty.
void warn_that_limit_misses_tempo_versions(const Location& location, const Limit& limit,
                                           VersionSet versions, const std::string& reason,
                                           std::string hint) {
  std::vector<std::string_view> names;
  for (const tempo::Version minor : tempo::known_versions)
    if (versions.contains(minor)) names.push_back(tempo::to_string(minor));
  if (names.empty()) return;
  location.warning(code::policy_limit_lapses,
                   "the limit on " + in_quotes(limit.path) + " does not apply to Tempo " +
                       joined(names) + ", " + reason,
                   std::move(hint));
}

// Returns the versions of Tempo that have a setting at `limit.path`.
VersionSet tempo_versions_with_limited_field(const Limit& limit, bool is_for_tempo_yaml) {
  // versions_with() expects a path in tempo.yaml. A tenant's setting is therefore looked up below
  // overrides.defaults, where tempo.yaml has the same settings.
  return tempo::versions_with((is_for_tempo_yaml ? "" : "overrides.defaults.") + limit.path);
}

// Returns a copy of the limit for each path to which later versions of Tempo moved its setting. A
// copy applies only to versions that no longer have the path that the user wrote.
std::vector<Limit> copy_limit_to_renamed_field_paths(const Limit& limit,
                                                     VersionSet with_original_path) {
  std::vector<Limit> copies;
  for (std::string& newer_path : tempo::later_places_of(limit.path)) {
    Limit& copy = copies.emplace_back(limit);
    copy.versions = tempo::versions_with(newer_path) & ~with_original_path;
    copy.path = std::move(newer_path);
  }
  return copies;
}

// The user may have put the limit on a path that only recent versions of Tempo have. Warns if some
// of the `relevant_versions` still use a previous path, and advises limiting that path instead.
// Returns the versions with a previous path, so that the caller does not warn about them again.
VersionSet warn_if_limit_misses_former_field_path(const Location& location, const Limit& limit,
                                                  const TextRule& rule,
                                                  VersionSet relevant_versions) {
  VersionSet with_any_older_path;
  for (const std::string& older_path : tempo::earlier_places_of(limit.path)) {
    const VersionSet with_older_path = tempo::versions_with(older_path);
    const VersionSet with_only_older_path = with_older_path & ~tempo::versions_with(limit.path);
    if (with_only_older_path.empty()) continue;
    with_any_older_path = with_any_older_path | with_older_path;
    const bool is_older_path_limited =
        std::ranges::count(rule.limits, older_path, &Limit::path) > 0;
    if (is_older_path_limited) continue;
    // Versions that have both the old and the new path are listed too, because a user of those
    // versions can write the setting at either path.
    warn_that_limit_misses_tempo_versions(
        location, limit, with_older_path & relevant_versions,
        "where the setting is " + in_quotes(older_path),
        "put the limit on that path instead; it then applies to later versions too");
  }
  return with_any_older_path;
}

}  // namespace

// For each of the rule's limits, records which versions of Tempo have its path, and adds a copy for
// each path to which Tempo later moved the setting. Warns of versions that remain uncovered.
void follow_moved_fields(const TempoSettings& settings, const Location& location, TextRule& rule) {
  const bool is_for_tempo_yaml = rule.format == TextFormat::config;
  const VersionSet policy_versions = configured_tempo_versions(settings, rule);
  const std::vector<Location> limit_locations = items_under(location, "limits");
  for (std::size_t i = 0; i < limit_locations.size(); ++i) {
    // Copies the limit, because appending to `rule.limits` below would invalidate a reference.
    const Limit limit = rule.limits[i];
    const VersionSet with_original_path =
        tempo_versions_with_limited_field(limit, is_for_tempo_yaml);
    // The built-in data about Tempo's versions omits paths that end in a user-chosen name, such as
    // a header below remote_write_headers. A limit on such a path keeps its default: all versions.
    if (with_original_path.empty()) continue;
    rule.limits[i].versions = with_original_path;
    VersionSet limited_or_warned_of = with_original_path;
    if (is_for_tempo_yaml) {
      for (Limit& copy : copy_limit_to_renamed_field_paths(limit, with_original_path)) {
        limited_or_warned_of = limited_or_warned_of | copy.versions;
        rule.limits.push_back(std::move(copy));
      }
      const VersionSet with_older_path = warn_if_limit_misses_former_field_path(
          limit_locations[i], limit, rule,
          policy_versions.empty() ? VersionSet::all() : policy_versions);
      limited_or_warned_of = limited_or_warned_of | with_older_path;
    }
    // The remaining versions of Tempo lack the setting. If the limit only forbids the setting,
    // nothing is lost there, and no warning is needed.
    if (limit.forbidden) continue;
    // Versions from before the setting was introduced matter only if the policy lists them.
    const VersionSet relevant_versions =
        policy_versions.empty() ? VersionSet::since(with_original_path.first()) : policy_versions;
    warn_that_limit_misses_tempo_versions(
        limit_locations[i], limit, relevant_versions & ~limited_or_warned_of,
        "where this setting does not exist or has no effect",
        "list the versions that you run in tempo.versions, or remove the limit");
  }
}

}  // namespace tempo_admission::policy
