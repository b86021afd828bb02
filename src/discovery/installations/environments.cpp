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

// kustomize takes each "NAME=VALUE" line literally. Source: api/kv/kv.go.
void add_env_file(const std::string& file, Repository& repository, helm::Environment& data) {
  std::string_view text = repository.documents.text(file).value_or("");
  while (!text.empty()) {
    const auto line = without_blanks_around(take_line(text));
    const auto equals = line.find('=');
    if (line.starts_with('#') || equals == std::string_view::npos) continue;
    data[std::string(line.substr(0, equals))] = helm::fingerprint_of(line.substr(equals + 1));
  }
}

// Adds the variables from the `envs` files of the generators that create this object.
void add_generator_env_files(const std::string& kustomization, const ConfigObject& config_object,
                             Repository& repository, helm::Environment& data) {
  const char* list =
      config_object.name.starts_with("Secret/") ? "secretGenerator" : "configMapGenerator";
  for (const Value& generator : items_at(repository.documents.root_value_of(kustomization), list)) {
    if (text_at(generator, "name") != name_of(config_object.name)) continue;
    for (const Value& item : items_at(generator, "envs")) {
      const auto path = text_at(item, "");
      const auto file = repository.names.resolve(directory_of(kustomization), path);
      if (file.empty())
        data[helm::any_variable] += path;
      else
        add_env_file(file, repository, data);
    }
  }
}

void collect_env_sources(const Value& values, std::set<std::string>& objects) {
  for (const helm::DeclaredVariable& variable :
       helm::declared_variables(items_at(values, "extraEnvFrom"), items_at(values, "extraEnv")))
    if (!variable.object.empty()) objects.insert(variable.object);
  for (const Member& member : values.members) collect_env_sources(member.value, objects);
}

// Returns the ConfigMaps and Secrets from which the release loads environment variables. To save
// time, merges the values only if one of their files contains "extraEnv".
std::set<std::string> find_env_sources(const Release& release, Documents& documents) {
  const auto has_reference = [&](const std::string& file) {
    return has_any_word(documents.text(file).value_or(""), {"extraEnv"});
  };
  std::set<std::string> objects;
  if (std::ranges::any_of(files_of(release), has_reference))
    collect_env_sources(merge_values(release, documents).values.merged, objects);
  return objects;
}

}  // namespace

helm::Environment fingerprint_config_object(const ConfigObject* config_object,
                                            Repository& repository) {
  if (config_object == nullptr) return helm::unknown_data();
  helm::Environment data;
  // The variables from a generator's `envs` files are missing from `entries`. Such a generator is
  // recorded in `gaps`, with its kustomization as the location, so the files can be found from
  // there.
  for (const Gap& gap : config_object->origin.gaps)
    if (is_kustomization(gap.place.file))
      add_generator_env_files(gap.place.file, *config_object, repository, data);
  for (const Entry& entry : config_object->entries) {
    if (entry.is_replaced) continue;
    const auto file = repository.source_file_of(entry);
    data[entry.key] = file.empty()
                          ? entry.fingerprint
                          : helm::fingerprint_of(repository.documents.text(file).value_or(""));
  }
  return data;
}

void add_config_object_fingerprints(InstallationDraft& draft, const DeploymentScopes& scopes,
                                    Repository& repository) {
  Installation& installation = draft.installation;
  if (installation.tool == Tool::tempo_operator)
    installation.storage_data = fingerprint_config_object(
        scopes.find_config_object(installation.storage_secret, {installation.place}, *draft.scope),
        repository);
  if (!draft.is_tempo || !installation.release || !installation.recipe) return;
  Origin origin{.place = installation.place};
  origin.place.namespace_name = installation.recipe->namespace_name;
  for (const std::string& object : find_env_sources(*installation.release, repository.documents))
    if (const ConfigObject* config_object = scopes.find_config_object(object, origin, *draft.scope))
      installation.release->objects[object] = fingerprint_config_object(config_object, repository);
}

}  // namespace tempo_admission::discovery
