// Pairs Tempo's two files where no container says that they belong together.
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>
#include "discovery/installations/draft.hpp"
#include "discovery/installations/scopes.hpp"
#include "discovery/text/file_names.hpp"
#include "discovery/text/object.hpp"
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/installation.hpp"

namespace tempo_admission::discovery {
namespace {

// A file that nothing refers to, or a key of a ConfigMap that nothing mounts.
struct UnmountedFile {
  InstallationDraft* owner = nullptr;
  TempoFile file;
  std::string_view name;
  std::string_view text;
};

std::vector<UnmountedFile> unmounted_files_of(InstallationDraft& found, Documents& documents) {
  const Installation& one = found.installation;
  if (one.tool == Tool::config || one.tool == Tool::overrides)
    return {{&found, one.files.front(), name_of(one.place.file),
             documents.text(one.place.file).value_or("")}};
  std::vector<UnmountedFile> files;
  if (found.unmounted_config_map == nullptr ||
      !found.unmounted_config_map->name.starts_with("ConfigMap/"))
    return files;
  for (const Entry& entry : found.unmounted_config_map->entries) {
    if (entry.is_replaced || entry.written.file.empty()) continue;
    files.push_back({&found, entry.written, entry.key, entry.text});
    files.back().file.kind =
        entry.is_config || entry.key == "tempo.yaml" ? Content::config : Content::overrides;
  }
  return files;
}

// Finds overrides files by their name, in logarithmic time.
class OverridesIndex {
 public:
  void add(const UnmountedFile& one) {
    files_[key_of(*one.owner, one.name)].emplace(directory_of(one.file.file), one);
  }

  // Null unless exactly one is in the directory of the tempo.yaml, above it or below it.
  [[nodiscard]] const UnmountedFile* find(const UnmountedFile& config,
                                          std::string_view name) const {
    const auto named = files_.find(key_of(*config.owner, name));
    if (named == files_.end()) return nullptr;
    const auto& by_directory = named->second;
    std::string directory(directory_of(config.file.file));
    std::vector<const UnmountedFile*> on_path;
    const auto add_while = [&](const auto& is_on_path) {
      for (auto at = by_directory.lower_bound(directory);
           at != by_directory.end() && is_on_path(at->first) && on_path.size() < 2; ++at)
        on_path.push_back(&at->second);
    };
    add_while([&](const std::string& other) { return other.starts_with(directory); });
    while (!directory.empty()) {
      directory.pop_back();
      directory.resize(directory_of(directory).size());
      add_while([&](const std::string& other) { return other == directory; });
    }
    return on_path.size() == 1 ? on_path.front() : nullptr;
  }

 private:
  // The build of kustomize, the namespace, the release's labels and the file's name.
  using Key = std::tuple<const Scope*, std::string, std::string, std::string>;

  static Key key_of(const InstallationDraft& owner, std::string_view name) {
    const bool is_built = owner.scope != nullptr && owner.scope->root;
    return {is_built ? owner.scope : nullptr, owner.installation.place.namespace_name,
            owner.unmounted_config_map != nullptr ? owner.unmounted_config_map->release : "",
            std::string(name)};
  }

  std::map<Key, std::multimap<std::string, UnmountedFile>> files_;  // by directory
};

void put_beside(const UnmountedFile& config, const UnmountedFile& overrides, Content kind) {
  Installation& one = config.owner->installation;
  config.owner->is_tempos = true;
  one.files = {config.file, overrides.file};
  one.files.back().kind = kind;
  one.config = config.text;
  one.is_config_secret = config.file.is_secret;
  one.has_variables |= overrides.owner->installation.has_variables;
  if (kind == Content::overrides && !overrides.file.is_secret) one.overrides = overrides.text;
}

// Returns the owner of the file that Tempo reads, or null. A release's tenants that its tempo.yaml
// does not name are checked against it all the same, which reports them.
InstallationDraft* pair_with_overrides(const UnmountedFile& config, const OverridesIndex& index) {
  const std::string path = find_overrides_path(config.text);
  const UnmountedFile* named = index.find(config, name_of(path));
  const ConfigObject* store = config.owner->unmounted_config_map;
  const bool is_of_release = store != nullptr && !store->release.empty();
  const UnmountedFile* other =
      named == nullptr && is_of_release ? index.find(config, "overrides.yaml") : named;
  if (other == nullptr || other->owner == config.owner) return nullptr;
  put_beside(config, *other, named != nullptr ? Content::overrides : Content::other);
  return named != nullptr ? named->owner : nullptr;
}

}  // namespace

void pair_unmounted_files(std::vector<InstallationDraft>& found, Documents& documents) {
  std::vector<UnmountedFile> configs;
  OverridesIndex index;
  for (InstallationDraft& one : found)
    for (const UnmountedFile& file : unmounted_files_of(one, documents)) {
      if (file.file.kind == Content::config)
        configs.push_back(file);
      else
        index.add(file);
    }
  std::set<const InstallationDraft*> merged;
  for (const UnmountedFile& config : configs) merged.insert(pair_with_overrides(config, index));
  for (const UnmountedFile& config : configs) merged.erase(config.owner);
  std::vector<InstallationDraft> kept;
  for (InstallationDraft& one : found) {
    const bool is_of_other_product = one.unmounted_config_map != nullptr && !one.is_tempos;
    if (!merged.contains(&one) && !is_of_other_product) kept.push_back(std::move(one));
  }
  found = std::move(kept);
}

}  // namespace tempo_admission::discovery
