// Pairs a tempo.yaml with its overrides file when no container shows that they belong together.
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

std::vector<UnmountedFile> unmounted_files_of(InstallationDraft& draft, Documents& documents) {
  const Installation& installation = draft.installation;
  if (installation.tool == Tool::config || installation.tool == Tool::overrides)
    return {{&draft, installation.files.front(), name_of(installation.place.file),
             documents.text(installation.place.file).value_or("")}};
  std::vector<UnmountedFile> files;
  if (draft.unmounted_config_map == nullptr ||
      !draft.unmounted_config_map->name.starts_with("ConfigMap/"))
    return files;
  for (const Entry& entry : draft.unmounted_config_map->entries) {
    if (entry.is_replaced || entry.tempo_file.file.empty()) continue;
    files.push_back({&draft, entry.tempo_file, entry.key, entry.text});
    files.back().file.kind =
        entry.is_config || entry.key == "tempo.yaml" ? Content::config : Content::overrides;
  }
  return files;
}

// Finds overrides files by their name, in logarithmic time.
class OverridesIndex {
 public:
  void add(const UnmountedFile& file) {
    files_[key_of(*file.owner, file.name)].emplace(directory_of(file.file.file), file);
  }

  // Returns the overrides file called `name`. Returns null unless there is exactly one in the
  // directory of `config`, its parents or its subdirectories.
  [[nodiscard]] const UnmountedFile* find(const UnmountedFile& config,
                                          std::string_view name) const {
    const auto found = files_.find(key_of(*config.owner, name));
    if (found == files_.end()) return nullptr;
    const auto& by_directory = found->second;
    std::string directory(directory_of(config.file.file));
    std::vector<const UnmountedFile*> candidates;
    const auto add_while = [&](const auto& is_match) {
      for (auto candidate = by_directory.lower_bound(directory);
           candidate != by_directory.end() && is_match(candidate->first) && candidates.size() < 2;
           ++candidate)
        candidates.push_back(&candidate->second);
    };
    add_while([&](const std::string& other) { return other.starts_with(directory); });
    while (!directory.empty()) {
      directory.pop_back();
      directory.resize(directory_of(directory).size());
      add_while([&](const std::string& other) { return other == directory; });
    }
    return candidates.size() == 1 ? candidates.front() : nullptr;
  }

 private:
  // The kustomize build, the namespace, the release's labels and the file's name.
  using Key = std::tuple<const DeploymentScope*, std::string, std::string, std::string>;

  static Key key_of(const InstallationDraft& owner, std::string_view name) {
    const bool is_built = owner.scope != nullptr && owner.scope->root;
    return {is_built ? owner.scope : nullptr, owner.installation.place.namespace_name,
            owner.unmounted_config_map != nullptr ? owner.unmounted_config_map->release : "",
            std::string(name)};
  }

  std::map<Key, std::multimap<std::string, UnmountedFile>> files_;  // by directory
};

void attach_overrides(const UnmountedFile& config, const UnmountedFile& overrides, Content kind) {
  Installation& installation = config.owner->installation;
  config.owner->is_tempo = true;
  installation.files = {config.file, overrides.file};
  installation.files.back().kind = kind;
  installation.config = config.text;
  installation.is_config_secret = config.file.is_secret;
  installation.has_variables |= overrides.owner->installation.has_variables;
  if (kind == Content::overrides && !overrides.file.is_secret)
    installation.overrides = overrides.text;
}

// Pairs a tempo.yaml with the overrides file that it refers to, and returns that file's draft.
// Returns null if there is no such file. In that case an overrides.yaml of the same release is
// still attached, so that a check can report that Tempo does not read it.
InstallationDraft* pair_with_overrides(const UnmountedFile& config, const OverridesIndex& index) {
  const std::string path = find_overrides_path(config.text);
  const UnmountedFile* referenced = index.find(config, name_of(path));
  const ConfigObject* config_object = config.owner->unmounted_config_map;
  const bool is_of_release = config_object != nullptr && !config_object->release.empty();
  const UnmountedFile* overrides =
      referenced == nullptr && is_of_release ? index.find(config, "overrides.yaml") : referenced;
  if (overrides == nullptr || overrides->owner == config.owner) return nullptr;
  attach_overrides(config, *overrides, referenced != nullptr ? Content::overrides : Content::other);
  return referenced != nullptr ? referenced->owner : nullptr;
}

}  // namespace

void pair_unmounted_configs_with_overrides(std::vector<InstallationDraft>& drafts,
                                           Documents& documents) {
  std::vector<UnmountedFile> configs;
  OverridesIndex index;
  for (InstallationDraft& draft : drafts)
    for (const UnmountedFile& file : unmounted_files_of(draft, documents)) {
      if (file.file.kind == Content::config)
        configs.push_back(file);
      else
        index.add(file);
    }
  std::set<const InstallationDraft*> merged;
  for (const UnmountedFile& config : configs) merged.insert(pair_with_overrides(config, index));
  for (const UnmountedFile& config : configs) merged.erase(config.owner);
  std::vector<InstallationDraft> remaining;
  for (InstallationDraft& draft : drafts) {
    const bool is_of_other_product = draft.unmounted_config_map != nullptr && !draft.is_tempo;
    if (!merged.contains(&draft) && !is_of_other_product) remaining.push_back(std::move(draft));
  }
  drafts = std::move(remaining);
}

}  // namespace tempo_admission::discovery
