#include "discovery/installations/undeployed_files.hpp"

#include <algorithm>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "discovery/installations/scopes.hpp"
#include "discovery/text/file_names.hpp"
#include "discovery/text/repository.hpp"
#include "discovery/text/trees.hpp"
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/kustomization.hpp"

namespace tempo_admission::discovery {
namespace {

// Returns the paths of a kustomization's resources, and of the files that its generators read.
std::vector<std::string> read_used_paths(const std::string& kustomization, Documents documents) {
  std::vector<std::string> paths = included_paths(kustomization, documents);
  for (const char* list : {"configMapGenerator", "secretGenerator"})
    for (const Value& generator : items_at(documents.root_value_of(kustomization), list))
      for (const Value& item : items_at(generator, "files")) {
        const std::string source = text_at(item, "");  // "PATH" or "KEY=PATH"
        paths.push_back(source.substr(source.find('=') + 1));
      }
  return paths;
}

// Returns all kustomizations and the files that they use. `scopes` alone is not enough, because it
// builds only the kustomizations that lead to a release, a container or a labelled ConfigMap.
std::set<std::string> find_files_of_kustomize(const DeploymentScopes& scopes,
                                              const Repository& repository) {
  std::set<std::string> files = scopes.built_files();
  for (const std::string_view name : repository.names.files_with_prefix("")) {
    if (!is_kustomization(name)) continue;
    files.emplace(name);
    for (const std::string& path :
         read_used_paths(std::string(name), repository.documents.with_empty_cache()))
      files.insert(repository.names.resolve(directory_of(name), path));
  }
  files.erase("");  // stands for every path that does not resolve to a file
  return files;
}

bool has_kubernetes_objects(const FileFacts& facts) {
  const auto is_custom_resource = [](const ReleaseReference& release) {
    return release.tool == Tool::flux || release.tool == Tool::argo_cd || release.tool == Tool::k3s;
  };
  return facts.content == Content::manifests ||
         std::ranges::any_of(facts.declared.releases, is_custom_resource);
}

std::set<std::string_view> find_directories_read_by_containers(
    std::span<const Installation> installations) {
  std::set<std::string_view> directories;
  for (const Installation& installation : installations)
    for (const TempoFile& file : installation.files)
      if (!installation.readers.empty() && file.object.empty())
        directories.insert(directory_of(file.file));
  return directories;
}

std::set<std::string> find_standalone_files(std::span<const Installation> installations) {
  std::set<std::string> files;
  for (const Installation& installation : installations) {
    if (installation.tool < Tool::values) continue;
    files.insert(installation.place.file);
    for (const TempoFile& file : installation.files) files.insert(file.file);
  }
  return files;
}

}  // namespace

std::set<std::string> find_undeployed_files(std::span<const Installation> installations,
                                            const DeploymentScopes& scopes,
                                            const Repository& repository) {
  const std::set<std::string> files_of_kustomize = find_files_of_kustomize(scopes, repository);
  std::set<std::string_view> directories_of_kustomize;
  for (const std::string& file : files_of_kustomize)
    directories_of_kustomize.insert(directory_of(file));
  const auto directories_of_containers = find_directories_read_by_containers(installations);

  std::set<std::string> undeployed;
  for (const FileFacts& facts : repository.facts)
    if (has_kubernetes_objects(facts) &&
        directories_of_kustomize.contains(directory_of(facts.file)))
      undeployed.insert(facts.file);
  for (const std::string& file : find_standalone_files(installations))
    if (directories_of_kustomize.contains(directory_of(file)) ||
        directories_of_containers.contains(directory_of(file)))
      undeployed.insert(file);
  std::erase_if(undeployed,
                [&](const std::string& file) { return files_of_kustomize.contains(file); });
  return undeployed;
}

}  // namespace tempo_admission::discovery
