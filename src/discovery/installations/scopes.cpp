#include "discovery/installations/scopes.hpp"

#include <algorithm>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "discovery/text/object.hpp"
#include "discovery/text/repository.hpp"
#include "discovery/text/trees.hpp"
#include "discovery/tools/commands.hpp"
#include "discovery/tools/kustomize.hpp"
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/file_facts.hpp"

namespace tempo_admission::discovery {
namespace {

// Adds the Services that `FileFacts` omits to save memory, by parsing their files again. Only one
// file is kept in memory at a time.
void add_services(const std::set<std::string>& built, const Repository& repository,
                  Declarations& declared) {
  for (const FileFacts& facts : repository.facts) {
    if (!facts.has_services || built.contains(facts.file)) continue;
    Documents scratch_documents = repository.documents.with_empty_cache();
    for (const Object& object : read_objects(facts.file, scratch_documents))
      if (object.kind == "Service") add_declarations(object, scratch_documents, declared);
  }
}

}  // namespace

DeploymentScopes::DeploymentScopes(Repository& repository) {
  Builds builds = run_kustomize(repository);
  for (Build& build : builds.results) {
    const Declarations& declared = owned_declarations_.emplace_back(std::move(build.declared));
    scopes_.push_back({.root = build.root,
                       .declared = {&declared},
                       .files = std::move(build.files),
                       .client_files = std::move(build.client_files)});
  }
  built_ = std::move(builds.used_files);
  incomplete_build_gaps_ = std::move(builds.incomplete_kustomize_builds);
  add_scope_outside_kustomize(repository);
  for_each(&Declarations::config_objects,
           [this](auto& config_object, auto& scope) { config_objects_.add(config_object, scope); });
  for_each(&Declarations::sources,
           [this](auto& source, auto& scope) { sources_.add(source, scope); });
}

void DeploymentScopes::add_scope_outside_kustomize(Repository& repository) {
  DeploymentScope& scope = scopes_.emplace_back();
  Declarations& others = owned_declarations_.emplace_back();
  std::vector<std::string> compose_files;
  std::vector<std::string> terraform_files;
  bool has_pods = false;
  for (const FileFacts& facts : repository.facts) {
    if (!built_.contains(facts.file)) scope.declared.push_back(&facts.declared);
    has_pods = has_pods || !facts.declared.containers.empty() || !facts.declared.releases.empty();
    if (facts.is_compose) compose_files.push_back(facts.file);
    if (facts.has_commands && facts.file.ends_with(".tf"))
      terraform_files.push_back(facts.file);
    else if (facts.has_commands)
      append(others.releases, find_releases_in_script(
                                  facts.file, repository.documents.text(facts.file).value_or("")));
  }
  append(others.releases, find_releases_in_terraform(terraform_files, repository));
  others.containers = find_compose_containers(compose_files, repository);
  if (has_pods || !others.releases.empty()) add_services(built_, repository, others);
  scope.declared.push_back(&others);
}

const Entry* find_entry(const ConfigObject* config_object, std::string_view key) {
  if (config_object == nullptr) return nullptr;
  const auto found = std::ranges::find_if(config_object->entries, [key](auto& entry) {
    return entry.key == key && !entry.is_replaced;
  });
  return found == config_object->entries.end() ? nullptr : &*found;
}

}  // namespace tempo_admission::discovery
