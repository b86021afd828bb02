// Tempo sometimes moves a setting:
//
//   compactor.compaction.block_retention       in Tempo 2
//   backend_worker.compaction.block_retention  in Tempo 3
//
// A limit on the older path is copied to the newer path, so that the limit survives an upgrade. A
// limit "lapses" in the versions that it still does not reach, and the user gets a warning.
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

// Returns the minor versions of Tempo that the policy is for, or an empty set if it names none. A
// single version from the command line, the rule or the policy wins over the list `tempo.versions`.
VersionSet named_versions(const TempoSettings& settings, const TextRule& rule) {
  for (const auto& pinned : {settings.from_flag, rule.tempo_version, settings.from_policy})
    if (pinned) return VersionSet::of(minor_of(pinned->version));
  VersionSet named;
  for (const tempo::Version version : settings.versions)
    named = named | VersionSet::of(minor_of(version));
  return named;
}

// Warns that the limit does not apply to these versions. Does nothing if the set is empty.
void warn_of_lapse(const Location& location, const Limit& limit, VersionSet versions,
                   const std::string& why, std::string hint) {
  std::vector<std::string_view> names;
  for (const tempo::Version minor : tempo::known_versions)
    if (versions.contains(minor)) names.push_back(tempo::to_string(minor));
  if (names.empty()) return;
  location.warning(code::policy_limit_lapses,
                   "the limit on " + in_quotes(limit.path) + " does not apply to Tempo " +
                       joined(names) + ", " + why,
                   std::move(hint));
}

// Returns the versions of Tempo that have the limit's path.
VersionSet versions_with_path_of(const Limit& limit, bool is_for_tempo_yaml) {
  // versions_with() knows only tempo.yaml. Any other limit is on a tenant's setting, and tempo.yaml
  // has the same settings below overrides.defaults.
  return tempo::versions_with((is_for_tempo_yaml ? "" : "overrides.defaults.") + limit.path);
}

// Returns a copy of the limit for each newer path of its setting. A copy applies only to versions
// that no longer have the path that the user wrote.
std::vector<Limit> copies_at_newer_paths(const Limit& limit, VersionSet with_written_path) {
  std::vector<Limit> copies;
  for (std::string& newer_path : tempo::later_places_of(limit.path)) {
    Limit& copy = copies.emplace_back(limit);
    copy.versions = tempo::versions_with(newer_path) & ~with_written_path;
    copy.path = std::move(newer_path);
  }
  return copies;
}

// Warns if some of the `wanted` versions have the limit's setting at an older path, and advises the
// user to limit that path instead. Returns the versions with such a path, so that the caller does
// not warn of them again.
VersionSet warn_of_older_paths(const Location& location, const Limit& limit, const TextRule& rule,
                               VersionSet wanted) {
  VersionSet with_any_older_path;
  for (const std::string& older_path : tempo::earlier_places_of(limit.path)) {
    const VersionSet with_older_path = tempo::versions_with(older_path);
    const VersionSet with_only_older_path = with_older_path & ~tempo::versions_with(limit.path);
    if (with_only_older_path.empty()) continue;
    with_any_older_path = with_any_older_path | with_older_path;
    const bool is_older_path_limited =
        std::ranges::count(rule.limits, older_path, &Limit::path) > 0;
    if (is_older_path_limited) continue;
    // The warning also names the versions with both paths, because they may read either path.
    warn_of_lapse(location, limit, with_older_path & wanted,
                  "where the setting is " + in_quotes(older_path),
                  "put the limit on that path instead; it then applies to later versions too");
  }
  return with_any_older_path;
}

}  // namespace

// Sets the versions to which each of the rule's limits applies, adds the copies at newer paths, and
// warns of lapses. `location` is the rule's node in the policy file.
void follow_moved_fields(const TempoSettings& settings, const Location& location, TextRule& rule) {
  const bool is_for_tempo_yaml = rule.format == TextFormat::config;
  const VersionSet named = named_versions(settings, rule);
  const std::vector<Location> limit_locations = items_under(location, "limits");
  for (std::size_t i = 0; i < limit_locations.size(); ++i) {
    // A reference would dangle, because the loop appends to `rule.limits`.
    const Limit limit = rule.limits[i];
    const VersionSet with_written_path = versions_with_path_of(limit, is_for_tempo_yaml);
    // No version lists a path that ends in a name of the user's choice, such as a header below
    // remote_write_headers. Such a limit keeps its default, and applies to all versions.
    if (with_written_path.empty()) continue;
    rule.limits[i].versions = with_written_path;
    VersionSet limited_or_warned_of = with_written_path;
    if (is_for_tempo_yaml) {
      for (Limit& copy : copies_at_newer_paths(limit, with_written_path)) {
        limited_or_warned_of = limited_or_warned_of | copy.versions;
        rule.limits.push_back(std::move(copy));
      }
      const VersionSet with_older_path = warn_of_older_paths(
          limit_locations[i], limit, rule, named.empty() ? VersionSet::all() : named);
      limited_or_warned_of = limited_or_warned_of | with_older_path;
    }
    // The remaining versions lack the setting. That is no lapse for a limit that forbids it.
    if (limit.forbidden) continue;
    // Versions from before the setting was introduced matter only if the policy names them.
    const VersionSet wanted = named.empty() ? VersionSet::since(with_written_path.first()) : named;
    warn_of_lapse(limit_locations[i], limit, wanted & ~limited_or_warned_of,
                  "where this setting does not exist or has no effect",
                  "list the versions that you run in tempo.versions, or remove the limit");
  }
}

}  // namespace tempo_admission::policy
