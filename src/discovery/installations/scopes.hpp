// Groups objects into scopes that are deployed together, and resolves object names within a scope.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>
#include "discovery/text/repository.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/nearest.hpp"
#include "tempo_admission/discovery/neighbours.hpp"

namespace tempo_admission::discovery {

// The objects of one kustomize build, or all objects that are not part of any build.
struct DeploymentScope {
  std::optional<Place> root = {};  // the outermost kustomization
  std::vector<const Declarations*> declared = {};
  std::set<std::string> files = {};  // the files that define a build's objects
  // The files with addresses that the build deploys, and what its patches change in each.
  std::map<std::string, ClientChanges> client_files = {};
};

class DeploymentScopes {
 public:
  // Evaluates the kustomizations that lead to Tempo, and reads Compose files, scripts and Terraform
  // files.
  explicit DeploymentScopes(Repository& repository);

  // The last scope holds everything that no kustomization builds.
  [[nodiscard]] const std::deque<DeploymentScope>& all() const { return scopes_; }

  // Calls `visit(item, scope)` for each item of `list` in the declarations of every scope.
  template <class Item, class Visit>
  void for_each(std::vector<Item> Declarations::* list, Visit visit) const {
    for (const DeploymentScope& scope : scopes_)
      for (const Declarations* declared : scope.declared)
        for (const Item& item : declared->*list) visit(item, scope);
  }

  // Returns the kustomizations that were built, with their resource and patch files.
  [[nodiscard]] const std::set<std::string>& built_files() const { return built_; }
  // Returns a report for each kustomize build that stopped early, at a cycle or a size limit.
  // Objects are missing from the scope of such a build.
  [[nodiscard]] const std::vector<Gap>& incomplete_kustomize_builds() const {
    return incomplete_build_gaps_;
  }

  // Finds the ConfigMap or Secret with `name` ("KIND/NAME"), or returns null. Searches `scope`
  // first, and then the other scopes. Rejects a match from a build that also contains the referring
  // file, because that build is another overlay of the same base.
  [[nodiscard]] const ConfigObject* find_config_object(const std::string& name, const Origin& from,
                                                       const DeploymentScope& scope) const {
    return config_objects_.find(name, from, scope);
  }
  [[nodiscard]] const ChartSource* find_chart_source(const std::string& name, const Origin& from,
                                                     const DeploymentScope& scope) const {
    return sources_.find(name, from, scope);
  }

 private:
  template <class Item>
  class Index {
   public:
    void add(const Item& item, const DeploymentScope& scope) {
      const Origin& origin = item.origin;
      const auto start = item.name.find('/') + 1;
      const auto current = std::string(item.name).insert(start, origin.prefix) + origin.suffix;
      for (const std::string& name : {item.name, current}) {
        by_scope_[&scope].add(name, origin.place, item);
        across_scopes_.add(name, origin.place, item);
      }
      scope_of_[&item] = &scope;
    }

    // Also tries the name with the referrer's prefix and suffix, because kustomize updates the
    // references to objects that it renames.
    [[nodiscard]] const Item* find(const std::string& name, const Origin& from,
                                   const DeploymentScope& scope) const {
      const auto renamed = std::string(name).insert(name.find('/') + 1, from.prefix) + from.suffix;
      if (const auto scope_index = by_scope_.find(&scope); scope_index != by_scope_.end())
        for (const std::string& candidate : {renamed, name})
          if (const Item* item = scope_index->second.find(candidate, from.place)) return item;
      const Item* item = across_scopes_.find(name, from.place);
      return item && !scope_of_.at(item)->files.contains(from.place.file) ? item : nullptr;
    }

   private:
    std::map<const DeploymentScope*, ClosestFileIndex<const Item>> by_scope_;
    ClosestFileIndex<const Item> across_scopes_;
    std::map<const Item*, const DeploymentScope*> scope_of_;
  };

  void add_scope_outside_kustomize(Repository& repository);

  std::set<std::string> built_;
  std::vector<Gap> incomplete_build_gaps_;
  std::deque<Declarations> owned_declarations_;
  std::deque<DeploymentScope> scopes_;
  Index<ConfigObject> config_objects_;
  Index<ChartSource> sources_;
};

// Returns the entry with this key that no overlay has replaced. Returns null if there is none, or
// if `config_object` is null.
[[nodiscard]] const Entry* find_entry(const ConfigObject* config_object, std::string_view key);

}  // namespace tempo_admission::discovery
