#include "discovery/installations/environments.hpp"

#include <algorithm>
#include <set>
#include <string>
#include <string_view>
#include "discovery/installations/draft.hpp"
#include "discovery/installations/scopes.hpp"
#include "discovery/text/file_names.hpp"
#include "discovery/text/repository.hpp"
#include "discovery/text/trees.hpp"
#include "tempo_admission/base/blanks.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/layers.hpp"
#include "tempo_admission/helm/pod_spec.hpp"

namespace tempo_admission::discovery {
namespace {

// kustomize takes each line "NAME=VALUE" as it is. Source: api/kv/kv.go.
void add_lines_of_env(const std::string& file, Repository& repository, helm::Environment& data) {
  std::string_view text = repository.documents.text(file).value_or("");
  while (!text.empty()) {
    const auto line = without_blanks_around(take_line(text));
    const auto equals = line.find('=');
    if (line.starts_with('#') || equals == std::string_view::npos) continue;
    data[std::string(line.substr(0, equals))] = helm::fingerprint_of(line.substr(equals + 1));
  }
}

// The `envs` of the generators that a kustomization has for this store.
void add_generated_env(const std::string& kustomization, const ConfigObject& store,
                       Repository& repository, helm::Environment& data) {
  const char* list = store.name.starts_with("Secret/") ? "secretGenerator" : "configMapGenerator";
  for (const Value& generator : items_at(repository.documents.root_value_of(kustomization), list)) {
    if (text_at(generator, "name") != name_of(store.name)) continue;
    for (const Value& item : items_at(generator, "envs")) {
      const auto path = text_at(item, "");
      const auto file = repository.names.from(directory_of(kustomization), path);
      if (file.empty())
        data[helm::any_variable] += path;
      else
        add_lines_of_env(file, repository, data);
    }
  }
}

void add_objects_of_env(const Value& values, std::set<std::string>& objects) {
  for (const helm::DeclaredVariable& one :
       helm::declared_variables(items_at(values, "extraEnvFrom"), items_at(values, "extraEnv")))
    if (!one.object.empty()) objects.insert(one.object);
  for (const Member& member : values.members) add_objects_of_env(member.value, objects);
}

// Only the values of a release that may have a reference are merged.
std::set<std::string> objects_of_env(const Release& release, Documents& documents) {
  const auto has_reference = [&](const std::string& file) {
    return has_any_word(documents.text(file).value_or(""), {"extraEnv"});
  };
  std::set<std::string> objects;
  if (std::ranges::any_of(files_of(release), has_reference))
    add_objects_of_env(merge_values(release, documents).values.merged, objects);
  return objects;
}

}  // namespace

helm::Environment fingerprint_config_object(const ConfigObject* store, Repository& repository) {
  if (store == nullptr) return helm::unknown_data();
  helm::Environment data;
  // The entries of a store lack what `envs` gives it, which is why it has a gap there.
  for (const Gap& gap : store->origin.gaps)
    if (is_kustomization(gap.place.file))
      add_generated_env(gap.place.file, *store, repository, data);
  for (const Entry& entry : store->entries) {
    if (entry.is_replaced) continue;
    const auto file = repository.source_of(entry);
    data[entry.key] = file.empty()
                          ? entry.fingerprint
                          : helm::fingerprint_of(repository.documents.text(file).value_or(""));
  }
  return data;
}

void add_config_object_fingerprints(InstallationDraft& found, const Scopes& scopes,
                                    Repository& repository) {
  Installation& one = found.installation;
  if (one.tool == Tool::tempo_operator)
    one.storage_data = fingerprint_config_object(
        scopes.store(one.storage_secret, {one.place}, *found.scope), repository);
  if (!found.is_tempos || !one.release || !one.recipe) return;
  Origin from{.place = one.place};
  from.place.namespace_name = one.recipe->namespace_name;
  for (const std::string& object : objects_of_env(*one.release, repository.documents))
    if (const ConfigObject* store = scopes.store(object, from, *found.scope))
      one.release->objects[object] = fingerprint_config_object(store, repository);
}

}  // namespace tempo_admission::discovery
