// Keeps a policy's limits in force when a version of Tempo moves a setting to another path (a
// "place"). Warns of the versions in which a limit lapses, because they lack its path.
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

// Returns a copy of the limit for each path to which Tempo later moved its field. The copies leave
// out the versions in `with_field`, which still have the original path.
std::vector<Limit> limits_at_later_places(const Limit& limit, VersionSet with_field) {
  std::vector<Limit> moved_limits;
  for (std::string& place : tempo::later_places_of(limit.path)) {
    Limit& moved_limit = moved_limits.emplace_back(limit);
    moved_limit.versions = tempo::versions_with(place) & ~with_field;
    moved_limit.path = std::move(place);
  }
  return moved_limits;
}

// Warns of the `wanted` versions that have the setting at an older path, unless the rule limits
// that path too. The limit is not copied there, because some versions have both paths and read
// either. Returns the versions with an older path, so that the caller does not warn of them again.
VersionSet warn_of_earlier_places(const Location& location, const Limit& limit,
                                  const TextRule& rule, VersionSet wanted) {
  VersionSet earlier;
  for (const std::string& place : tempo::earlier_places_of(limit.path)) {
    const VersionSet with_place = tempo::versions_with(place);
    // The limit already holds if each version with the older path has its path too.
    if ((with_place & ~tempo::versions_with(limit.path)).empty()) continue;
    earlier = earlier | with_place;
    if (std::ranges::count(rule.limits, place, &Limit::path) == 0)
      warn_of_lapse(location, limit, with_place & wanted,
                    "where the setting is " + in_quotes(place),
                    "put the limit on that path instead; it then applies to later versions too");
  }
  return earlier;
}

}  // namespace

void follow_moved_fields(const TempoSettings& settings, const Location& location, TextRule& rule) {
  const bool is_config = rule.format == TextFormat::config;
  const VersionSet named = named_versions(settings, rule);
  const std::vector<Location> locations = items_under(location, "limits");
  for (std::size_t i = 0; i < locations.size(); ++i) {
    // This is a copy, because the loop appends to `rule.limits`.
    const Limit limit = rule.limits[i];
    // versions_with() takes a path in tempo.yaml, where a tenant's fields are below
    // overrides.defaults.
    const VersionSet with_field =
        tempo::versions_with((is_config ? "" : "overrides.defaults.") + limit.path);
    if (with_field.empty()) continue;  // The path names the key of a map.
    rule.limits[i].versions = with_field;
    // These versions have the limit, or have been warned of.
    VersionSet handled = with_field;
    if (is_config) {
      for (Limit& moved_limit : limits_at_later_places(limit, with_field)) {
        handled = handled | moved_limit.versions;
        rule.limits.push_back(std::move(moved_limit));
      }
      handled = handled | warn_of_earlier_places(locations[i], limit, rule,
                                                 named.empty() ? VersionSet::all() : named);
    }
    // A forbidden setting cannot be set in a version that lacks it.
    if (limit.forbidden) continue;
    // A new setting needs no limit in older versions, unless the policy names them.
    const VersionSet wanted = named.empty() ? VersionSet::since(with_field.first()) : named;
    warn_of_lapse(locations[i], limit, wanted & ~handled, "where this setting does not exist",
                  "list the versions that you run in tempo.versions, or remove the limit");
  }
}

}  // namespace tempo_admission::policy
