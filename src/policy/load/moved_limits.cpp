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

// The minors that the policy says it is for; empty if it names none.
VersionSet named_versions(const TempoSettings& settings, const TextRule& rule) {
  for (const auto& fixed : {settings.from_flag, rule.tempo_version, settings.from_policy})
    if (fixed) return VersionSet::of(minor_of(fixed->version));
  VersionSet named;
  for (const tempo::Version one : settings.versions) named = named | VersionSet::of(minor_of(one));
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

// Returns the limit as it holds in the versions that have moved its field.
std::vector<Limit> followers_of(const Limit& limit, VersionSet with_field) {
  std::vector<Limit> followers;
  for (std::string& place : tempo::later_places_of(limit.path)) {
    Limit& follower = followers.emplace_back(limit);
    follower.versions = tempo::versions_with(place) & ~with_field;
    follower.path = std::move(place);
  }
  return followers;
}

// A limit is not followed backwards, because some versions have both places and read either.
// Returns the versions that have an earlier place.
VersionSet warn_of_earlier_places(const Location& location, const Limit& limit,
                                  const TextRule& rule, VersionSet wanted) {
  VersionSet earlier;
  for (const std::string& place : tempo::earlier_places_of(limit.path)) {
    const VersionSet with_place = tempo::versions_with(place);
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
    const Limit limit = rule.limits[i];
    // A tenant is the same Go struct as the defaults of tempo.yaml.
    const VersionSet with_field =
        tempo::versions_with((is_config ? "" : "overrides.defaults.") + limit.path);
    if (with_field.empty()) continue;  // the key of a map
    rule.limits[i].versions = with_field;
    VersionSet holding = with_field;
    if (is_config) {
      for (Limit& follower : followers_of(limit, with_field)) {
        holding = holding | follower.versions;
        rule.limits.push_back(std::move(follower));
      }
      holding = holding | warn_of_earlier_places(locations[i], limit, rule,
                                                 named.empty() ? VersionSet::all() : named);
    }
    // What does not exist is not set, and a new setting needs no limit in older versions.
    if (limit.forbidden) continue;
    const VersionSet wanted = named.empty() ? VersionSet::since(with_field.first()) : named;
    warn_of_lapse(locations[i], limit, wanted & ~holding, "where this setting does not exist",
                  "list the versions that you run in tempo.versions, or remove the limit");
  }
}

}  // namespace tempo_admission::policy
