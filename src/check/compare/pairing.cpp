// Matches each installation of the old state with its counterpart in the new state.
#include <algorithm>
#include <array>
#include <cstddef>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "tempo_admission/check/comparison.hpp"
#include "tempo_admission/check/resolved_installation.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/layers.hpp"
#include "tempo_admission/policy/setup.hpp"

namespace tempo_admission::check {
namespace {

struct Candidate {
  const ResolvedInstallation* installed = nullptr;
  std::string file;                // relative to the root directory
  std::string identity;            // "NAMESPACE/NAME"
  std::vector<std::string> files;  // all files that define the installation
  bool is_paired = false;

  [[nodiscard]] std::string directory() const { return file.substr(0, file.rfind('/') + 1); }
  [[nodiscard]] const std::string& name() const { return installed->installation.name; }
};

std::vector<Candidate> collect_candidates(const State& state) {
  std::vector<Candidate> candidates;
  for (const ResolvedInstallation& resolved : state.installed.tempos) {
    const discovery::Installation& installation = resolved.installation;
    Candidate& added = candidates.emplace_back(
        Candidate{.installed = &resolved,
                  .file = state.name_of(installation.place.file),
                  .identity = resolved.namespace_name() + '/' + installation.name,
                  .files = {}});
    if (installation.release) added.files = files_of(*installation.release);
    for (const discovery::TempoFile& file : installation.files) added.files.push_back(file.file);
    for (std::string& file : added.files) file = state.name_of(file);
    added.files.push_back(added.file);
  }
  std::ranges::stable_sort(candidates, {}, [](const Candidate& candidate) {
    return std::pair(std::string_view(candidate.file),
                     candidate.installed->installation.place.line);
  });
  return candidates;
}

// Returns the last `count` components of the path, such as "prod/tempo.yaml" for 2.
std::string path_suffix(const std::string& path, int count) {
  std::size_t start = path.size();
  while (count-- > 0 && start != 0 && start != path.npos) start = path.rfind('/', start - 1);
  return start == path.npos ? path : path.substr(start + 1);
}

std::string concatenated_contents(const Candidate& candidate) {
  std::string contents;
  for (const policy::Text& text : candidate.installed->setup.texts) contents += text.bytes;
  return contents;
}

// Functions that compute a key for matching an old installation with a new one. They are tried in
// order, from the most to the least reliable.
using Trait = std::string (*)(const Candidate&);
constexpr auto traits = std::to_array<Trait>({
    [](const Candidate& candidate) { return candidate.file + '\n' + candidate.identity; },
    [](const Candidate& candidate) { return candidate.directory() + '\n' + candidate.identity; },
    [](const Candidate& candidate) { return candidate.identity; },
    [](const Candidate& candidate) {
      return path_suffix(candidate.file, 4) + '\n' + candidate.identity;
    },
    [](const Candidate& candidate) {
      return path_suffix(candidate.file, 3) + '\n' + candidate.identity;
    },
    [](const Candidate& candidate) {
      return path_suffix(candidate.file, 2) + '\n' + candidate.identity;
    },
    [](const Candidate& candidate) {
      return path_suffix(candidate.file, 1) + '\n' + candidate.identity;
    },
    [](const Candidate& candidate) {
      return candidate.identity + '\n' + concatenated_contents(candidate);
    },
    [](const Candidate& candidate) { return candidate.identity; },
    [](const Candidate& candidate) { return candidate.file + '\n' + candidate.name(); },
    [](const Candidate& candidate) { return candidate.file; },
    [](const Candidate& candidate) { return candidate.directory(); },
    [](const Candidate& candidate) { return candidate.name(); },
    [](const Candidate&) { return std::string(); },  // matches if only one is left in each state
});

// What to do if several old or several new installations have the same key: leave them unpaired, or
// pair them in file order.
enum class TieHandling : bool { leave_unpaired, pair_in_order };

void pair_installations_with_equal_key(Trait trait, TieHandling ties,
                                       std::vector<Candidate>& old_candidates,
                                       std::vector<Candidate>& new_candidates,
                                       std::vector<InstallationPair>& pairs) {
  std::map<std::string, std::pair<std::vector<Candidate*>, std::vector<Candidate*>>> by_trait;
  for (Candidate& candidate : old_candidates)
    if (!candidate.is_paired) by_trait[trait(candidate)].first.push_back(&candidate);
  for (Candidate& candidate : new_candidates)
    if (!candidate.is_paired) by_trait[trait(candidate)].second.push_back(&candidate);
  for (const auto& [value, sides] : by_trait) {
    const auto& [befores, afters] = sides;
    if (ties == TieHandling::leave_unpaired && (befores.size() != 1 || afters.size() != 1))
      continue;
    for (std::size_t i = 0; i < std::min(befores.size(), afters.size()); ++i) {
      befores[i]->is_paired = afters[i]->is_paired = true;
      pairs.push_back({befores[i]->installed, afters[i]->installed});
    }
  }
}

// Maps a file name and an identity ("NAMESPACE/NAME") to the first installation with that identity
// that uses the file.
using FileUsers = std::map<std::pair<std::string, std::string>, const ResolvedInstallation*>;

FileUsers index_installations_by_file(const std::vector<Candidate>& candidates) {
  FileUsers users;
  for (const Candidate& candidate : candidates)
    for (const std::string& file : candidate.files)
      users.try_emplace({file, candidate.identity}, candidate.installed);
  return users;
}

// Finds a counterpart for an unpaired `candidate`: an installation in the `other` snapshot with the
// same namespace and name, and a file in common. Returns null if there is none. This covers an
// overlay that changes nothing, which discovery counts as the same installation as its base. The
// overlay's directory must therefore exist in `other` too.
const ResolvedInstallation* find_installation_sharing_a_file(const Candidate& candidate,
                                                             const FileUsers& users,
                                                             const State& other) {
  if (!other.has_directory || !other.has_directory(candidate.directory())) return nullptr;
  for (const std::string& file : candidate.files)
    if (const auto user = users.find({file, candidate.identity}); user != users.end())
      return user->second;
  return nullptr;
}

// Returns true if an installation in `state` mounts the overrides file of the tempo-tenants release
// `limits`. That release is then part of the installation, and must not be reported as removed.
bool is_tenants_release_mounted_in(const State& state, const Candidate& limits) {
  const auto is_same_limits = [&](const discovery::MountedTenantLimits& mounted) {
    return mounted.config_map == limits.installed->config_map() &&
           state.name_of(mounted.release.file) == limits.file;
  };
  return std::ranges::any_of(state.installed.tempos, [&](const ResolvedInstallation& resolved) {
    return std::ranges::any_of(resolved.installation.mounted_limits, is_same_limits);
  });
}

}  // namespace

std::vector<InstallationPair> pair_installations(const State& before, const State& after) {
  std::vector<Candidate> old_candidates = collect_candidates(before);
  std::vector<Candidate> new_candidates = collect_candidates(after);
  const FileUsers old_users = index_installations_by_file(old_candidates);
  const FileUsers new_users = index_installations_by_file(new_candidates);
  std::vector<InstallationPair> pairs;
  pair_installations_with_equal_key(traits.front(), TieHandling::pair_in_order, old_candidates,
                                    new_candidates, pairs);
  for (const Trait trait : std::span(traits).subspan(1))
    pair_installations_with_equal_key(trait, TieHandling::leave_unpaired, old_candidates,
                                      new_candidates, pairs);
  for (const Candidate& candidate : new_candidates)
    if (!candidate.is_paired)
      pairs.push_back(
          {find_installation_sharing_a_file(candidate, old_users, before), candidate.installed});
  for (const Candidate& candidate : old_candidates)
    if (!candidate.is_paired && !is_tenants_release_mounted_in(after, candidate))
      pairs.push_back(
          {candidate.installed, find_installation_sharing_a_file(candidate, new_users, after)});
  return pairs;
}

}  // namespace tempo_admission::check
