// The sets of objects that are deployed together, and what a name means in one. Knows nothing of
// what the objects are for.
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

namespace tempo_admission::discovery {

// What one run of kustomize makes, or else all that is in no such run.
struct Scope {
  std::optional<Place> root = {};  // the outermost kustomization
  std::vector<const Declarations*> declared = {};
  std::set<std::string> files = {};  // of a run
};

class Scopes {
 public:
  // Runs the kustomizations that have something of Tempo's, and reads Compose files and commands.
  explicit Scopes(Repository& repository);

  // The last one has what no kustomization builds.
  [[nodiscard]] const std::deque<Scope>& all() const { return scopes_; }

  // Calls `visit` with each item of one list of the declarations, and with its scope.
  template <class Item, class Visit>
  void for_each(std::vector<Item> Declarations::* list, Visit visit) const {
    for (const Scope& scope : scopes_)
      for (const Declarations* declared : scope.declared)
        for (const Item& item : declared->*list) visit(item, scope);
  }

  // The files that a kustomization builds or patches with, and those kustomizations.
  [[nodiscard]] const std::set<std::string>& built_files() const { return built_; }
  // Where a run of kustomize has stopped, so that objects are missing from its scope.
  [[nodiscard]] const std::vector<Gap>& unfollowed() const { return unfollowed_; }

  // `name` is "KIND/NAME". An object of another scope counts if the own one has none, unless that
  // scope is only another overlay of the same base.
  [[nodiscard]] const ConfigObject* store(const std::string& name, const Origin& from,
                                          const Scope& scope) const {
    return config_objects_.find(name, from, scope);
  }
  [[nodiscard]] const ChartSource* source(const std::string& name, const Origin& from,
                                          const Scope& scope) const {
    return sources_.find(name, from, scope);
  }

 private:
  template <class Item>
  class Index {
   public:
    void add(const Item& item, const Scope& scope) {
      const Origin& origin = item.origin;
      const auto start = item.name.find('/') + 1;
      const auto current = std::string(item.name).insert(start, origin.prefix) + origin.suffix;
      for (const std::string& name : {item.name, current}) {
        own_[&scope].add(name, origin.place, item);
        all_.add(name, origin.place, item);
      }
      scope_of_[&item] = &scope;
    }

    // kustomize changes the references to the objects that it renames.
    [[nodiscard]] const Item* find(const std::string& name, const Origin& from,
                                   const Scope& scope) const {
      const auto renamed = std::string(name).insert(name.find('/') + 1, from.prefix) + from.suffix;
      if (const auto own = own_.find(&scope); own != own_.end())
        for (const std::string& one : {renamed, name})
          if (const Item* item = own->second.find(one, from.place)) return item;
      const Item* item = all_.find(name, from.place);
      return item && !scope_of_.at(item)->files.contains(from.place.file) ? item : nullptr;
    }

   private:
    std::map<const Scope*, Nearest<const Item>> own_;
    Nearest<const Item> all_;
    std::map<const Item*, const Scope*> scope_of_;
  };

  void add_unbuilt_scope(Repository& repository);

  std::set<std::string> built_;
  std::vector<Gap> unfollowed_;
  std::deque<Declarations> made_;
  std::deque<Scope> scopes_;
  Index<ConfigObject> config_objects_;
  Index<ChartSource> sources_;
};

// The entry with this key; null if there is none, or no store.
[[nodiscard]] const Entry* find_entry(const ConfigObject* store, std::string_view key);

}  // namespace tempo_admission::discovery
