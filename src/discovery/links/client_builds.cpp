#include "discovery/links/client_builds.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <span>
#include <string>
#include <vector>
#include "discovery/installations/draft.hpp"
#include "discovery/installations/scopes.hpp"
#include "discovery/text/repository.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/neighbours.hpp"

namespace tempo_admission::discovery {
namespace {

// Returns the files with a ConfigMap or Secret entry that an overlay of the scope replaces.
std::set<std::string> find_replaced_files(const DeploymentScope& scope, Repository& repository) {
  std::set<std::string> files;
  for (const Declarations* declared : scope.declared)
    for (const ConfigObject& config_object : declared->config_objects)
      for (const Entry& entry : config_object.entries)
        if (entry.is_replaced) files.insert({entry.place.file, repository.source_file_of(entry)});
  return files;
}

}  // namespace

void collect_client_addresses(std::span<const InstallationDraft> drafts,
                              const DeploymentScopes& scopes, Repository& repository,
                              ExternalReferences& references) {
  std::map<const DeploymentScope*, std::vector<Place>> installations;
  for (const InstallationDraft& draft : drafts)
    installations[draft.scope].push_back(draft.installation.place);
  std::set<std::string> replaced_anywhere;
  std::set<std::string> deployed_as_written;
  for (const DeploymentScope& scope : scopes.all()) {
    std::set<std::string> replaced = find_replaced_files(scope, repository);
    for (auto [file, changes] : scope.client_files) {
      if (!installations.contains(&scope)) break;
      if (replaced.contains(file))
        changes.address = true;
      else
        deployed_as_written.insert(file);
      references.builds[file].push_back({installations.at(&scope), changes});
    }
    replaced_anywhere.merge(replaced);
  }
  for (const FileFacts& facts : repository.facts)
    if (!replaced_anywhere.contains(facts.file) || deployed_as_written.contains(facts.file))
      std::ranges::copy(facts.references, std::back_inserter(references.mentions));
}

}  // namespace tempo_admission::discovery
