// Which installation of one state is which of the other.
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
  std::string file;                // below the top directory
  std::string identity;            // its namespace and name
  std::vector<std::string> files;  // that it is made of
  bool is_paired = false;

  [[nodiscard]] std::string directory() const { return file.substr(0, file.rfind('/') + 1); }
  [[nodiscard]] const std::string& name() const { return installed->installation.name; }
};

std::vector<Candidate> candidates_in(const State& state) {
  std::vector<Candidate> all;
  for (const ResolvedInstallation& one : state.installed.tempos) {
    const discovery::Installation& found = one.installation;
    Candidate& own = all.emplace_back(Candidate{.installed = &one,
                                                .file = state.name_of(found.place.file),
                                                .identity = one.namespace_name() + '/' + found.name,
                                                .files = {}});
    if (found.release) own.files = files_of(*found.release);
    for (const discovery::TempoFile& file : found.files) own.files.push_back(file.file);
    for (std::string& file : own.files) file = state.name_of(file);
    own.files.push_back(own.file);
  }
  std::ranges::stable_sort(all, {}, [](const Candidate& one) {
    return std::pair(std::string_view(one.file), one.installed->installation.place.line);
  });
  return all;
}

// The last names of the path: "prod/tempo.yaml" for 2.
std::string end_of(const std::string& path, int names) {
  std::size_t start = path.size();
  while (names-- > 0 && start != 0 && start != path.npos) start = path.rfind('/', start - 1);
  return start == path.npos ? path : path.substr(start + 1);
}

std::string texts_of(const Candidate& one) {
  std::string all;
  for (const policy::Text& text : one.installed->setup.texts) all += text.bytes;
  return all;
}

// What two installations may have in common, the surest first.
using Trait = std::string (*)(const Candidate&);
constexpr auto traits = std::to_array<Trait>({
    [](const Candidate& one) { return one.file + '\n' + one.identity; },
    [](const Candidate& one) { return one.directory() + '\n' + one.identity; },
    [](const Candidate& one) { return one.identity; },
    [](const Candidate& one) { return end_of(one.file, 4) + '\n' + one.identity; },
    [](const Candidate& one) { return end_of(one.file, 3) + '\n' + one.identity; },
    [](const Candidate& one) { return end_of(one.file, 2) + '\n' + one.identity; },
    [](const Candidate& one) { return end_of(one.file, 1) + '\n' + one.identity; },
    [](const Candidate& one) { return one.identity + '\n' + texts_of(one); },
    [](const Candidate& one) { return one.identity; },
    [](const Candidate& one) { return one.file + '\n' + one.name(); },
    [](const Candidate& one) { return one.file; },
    [](const Candidate& one) { return one.directory(); },
    [](const Candidate& one) { return one.name(); },
    [](const Candidate&) { return std::string(); },  // the only ones that are left
});

// What happens if several installations of a state have a trait in common.
enum class Ties : bool { none, in_order };

void pair_by(Trait trait, Ties ties, std::vector<Candidate>& old, std::vector<Candidate>& now,
             std::vector<InstallationPair>& pairs) {
  std::map<std::string, std::pair<std::vector<Candidate*>, std::vector<Candidate*>>> alike;
  for (Candidate& one : old)
    if (!one.is_paired) alike[trait(one)].first.push_back(&one);
  for (Candidate& one : now)
    if (!one.is_paired) alike[trait(one)].second.push_back(&one);
  for (const auto& [value, sides] : alike) {
    const auto& [befores, afters] = sides;
    if (ties == Ties::none && (befores.size() != 1 || afters.size() != 1)) continue;
    for (std::size_t i = 0; i < std::min(befores.size(), afters.size()); ++i) {
      befores[i]->is_paired = afters[i]->is_paired = true;
      pairs.push_back({befores[i]->installed, afters[i]->installed});
    }
  }
}

// By file and identity, the first installation that is made of that file.
using FileUsers = std::map<std::pair<std::string, std::string>, const ResolvedInstallation*>;

FileUsers users_of_files(const std::vector<Candidate>& all) {
  FileUsers users;
  for (const Candidate& one : all)
    for (const std::string& file : one.files)
      users.try_emplace({file, one.identity}, one.installed);
  return users;
}

// Overlays that change nothing are one installation with their base. So one that has no partner may
// be in the other state all the same, if its directory is.
const ResolvedInstallation* relative_of(const Candidate& one, const FileUsers& users,
                                        const State& other) {
  if (!other.has_directory || !other.has_directory(one.directory())) return nullptr;
  for (const std::string& file : one.files)
    if (const auto user = users.find({file, one.identity}); user != users.end())
      return user->second;
  return nullptr;
}

// Limits that no Tempo read are not gone when one mounts them.
bool is_mounted_in(const State& state, const Candidate& limits) {
  const auto are_these = [&](const discovery::MountedLimits& mounted) {
    return mounted.config_map == limits.installed->config_map() &&
           state.name_of(mounted.release.file) == limits.file;
  };
  return std::ranges::any_of(state.installed.tempos, [&](const ResolvedInstallation& one) {
    return std::ranges::any_of(one.installation.mounted_limits, are_these);
  });
}

}  // namespace

std::vector<InstallationPair> pair_installations(const State& before, const State& after) {
  std::vector<Candidate> old = candidates_in(before);
  std::vector<Candidate> now = candidates_in(after);
  const FileUsers old_users = users_of_files(old);
  const FileUsers new_users = users_of_files(now);
  std::vector<InstallationPair> pairs;
  pair_by(traits.front(), Ties::in_order, old, now, pairs);
  for (const Trait trait : std::span(traits).subspan(1))
    pair_by(trait, Ties::none, old, now, pairs);
  for (const Candidate& one : now)
    if (!one.is_paired) pairs.push_back({relative_of(one, old_users, before), one.installed});
  for (const Candidate& one : old)
    if (!one.is_paired && !is_mounted_in(after, one))
      pairs.push_back({one.installed, relative_of(one, new_users, after)});
  return pairs;
}

}  // namespace tempo_admission::check
