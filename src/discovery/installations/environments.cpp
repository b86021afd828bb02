#include "discovery/installations/environments.hpp"

#include <string>
#include <string_view>
#include "discovery/text/file_names.hpp"
#include "discovery/text/trees.hpp"
#include "tempo_admission/base/blanks.hpp"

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
void add_generated_env(const std::string& kustomization, const Store& store, Repository& repository,
                       helm::Environment& data) {
  const char* list = store.name.starts_with("Secret/") ? "secretGenerator" : "configMapGenerator";
  for (const Value& generator : items_at(repository.documents.top_of(kustomization), list)) {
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

}  // namespace

helm::Environment data_of_store(const Store* store, Repository& repository) {
  if (store == nullptr) return {{helm::any_variable, ""}};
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

}  // namespace tempo_admission::discovery
