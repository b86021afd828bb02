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

// Files with Services are many, so their facts leave them out, and each is forgotten again here.
void add_services(const std::set<std::string>& built, const Repository& repository,
                  Declarations& declared) {
  for (const FileFacts& facts : repository.facts) {
    if (!facts.has_services || built.contains(facts.file)) continue;
    Documents once = repository.documents.with_empty_cache();
    for (const Object& object : read_objects(facts.file, once))
      if (object.kind == "Service") add_declarations(object, once, declared);
  }
}

}  // namespace

Scopes::Scopes(Repository& repository) {
  Builds builds = run_kustomize(repository);
  for (Build& build : builds.all) {
    const Declarations& declared = made_.emplace_back(std::move(build.declared));
    scopes_.push_back(
        {.root = build.root, .declared = {&declared}, .files = std::move(build.files)});
  }
  built_ = std::move(builds.used);
  unfollowed_ = std::move(builds.unfollowed);
  add_unbuilt_scope(repository);
  for_each(&Declarations::config_objects,
           [this](auto& one, auto& scope) { config_objects_.add(one, scope); });
  for_each(&Declarations::sources, [this](auto& one, auto& scope) { sources_.add(one, scope); });
}

void Scopes::add_unbuilt_scope(Repository& repository) {
  Scope& scope = scopes_.emplace_back();
  Declarations& others = made_.emplace_back();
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

const Entry* find_entry(const ConfigObject* store, std::string_view key) {
  if (store == nullptr) return nullptr;
  const auto found = std::ranges::find_if(
      store->entries, [key](auto& one) { return one.key == key && !one.is_replaced; });
  return found == store->entries.end() ? nullptr : &*found;
}

}  // namespace tempo_admission::discovery
