#include "policy/change/env_sources.hpp"

#include <algorithm>
#include <set>
#include <span>
#include <string>
#include <vector>
#include "tempo_admission/base/tempo_container.hpp"

namespace tempo_admission::policy {
namespace {

// Describes one list in terms of another. A Secret that the other list lacks is known only by its
// prefix, so that a renamed Secret is the same in both descriptions.
struct RelativeSources {
  RelativeSources(const std::vector<EnvSource>& sources, const std::vector<EnvSource>& others) {
    const std::set<EnvSource> shared(others.begin(), others.end());
    for (const EnvSource& source : sources) {
      if (source.is_secret && !shared.contains(source))
        prefixes_of_own_secrets.insert(source.prefix);
      else
        rest.push_back(source);
    }
  }

  std::multiset<std::string> prefixes_of_own_secrets;
  std::vector<EnvSource> rest;
};

}  // namespace

std::vector<EnvSource> env_sources_of(std::span<const TempoContainer> containers) {
  std::vector<EnvSource> sources;
  std::set<EnvSource> seen;
  for (const TempoContainer& container : containers)
    for (const EnvSource& source : container.env_from)
      if (seen.insert(source).second) sources.push_back(source);
  return sources;
}

bool only_adds_or_renames_secrets(const std::vector<EnvSource>& before,
                                  const std::vector<EnvSource>& after) {
  const RelativeSources old_list(before, after);
  const RelativeSources new_list(after, before);
  return old_list.rest == new_list.rest && !new_list.prefixes_of_own_secrets.empty() &&
         std::ranges::includes(new_list.prefixes_of_own_secrets, old_list.prefixes_of_own_secrets);
}

}  // namespace tempo_admission::policy
