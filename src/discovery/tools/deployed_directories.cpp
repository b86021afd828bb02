// Sources: docs/spec/v1/kustomizations.md of kustomize-controller, and
// kustomize/kustomize_varsub.go of fluxcd/pkg.
#include "discovery/tools/deployed_directories.hpp"

#include <algorithm>
#include <cstddef>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>
#include "discovery/text/file_names.hpp"
#include "discovery/text/object.hpp"
#include "discovery/text/repository.hpp"
#include "discovery/text/trees.hpp"
#include "discovery/text/variables.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/layer.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::discovery {
namespace {

void define_variables_from_entries(const ConfigObject& config_object, Documents& documents,
                                   Variables& variables) {
  for (auto entry = config_object.entries.rbegin(); entry != config_object.entries.rend();
       ++entry) {
    const Value* value =
        entry->layer.address.document ? documents.find(entry->layer.address) : nullptr;
    const auto text = value ? std::optional(text_at(*value, "")) : entry->layer.text;
    const bool is_known = entry->layer.holder == Layer::Holder::plain && !entry->has_variables &&
                          text && !text->starts_with("ENC[");
    variables.defined[entry->key] = is_known ? text : std::nullopt;
  }
}

// Defines the variables from one `substituteFrom` source, and returns whether these are certainly
// all of its keys. That is certain only for an object among `siblings`, the objects of the same
// build. An object from elsewhere may be patched in unknown ways.
bool add_substitution_source(const Value& source, std::span<const Object> siblings,
                             const Place& root, Repository& repository, Variables& variables) {
  const auto kind = text_at(source, "kind");
  const auto name = text_at(source, "name");
  const auto found = std::ranges::find_if(
      siblings, [&](const Object& object) { return object.kind == kind && object.name == name; });
  if (found != siblings.end()) {
    define_variables_from_entries(read_config_object(*found, repository.documents),
                                  repository.documents, variables);
    return found->origin.gaps.empty();
  }
  if (const ConfigObject* nearest = repository.config_objects.find(kind + '/' + name, root))
    define_variables_from_entries(*nearest, repository.documents, variables);
  return false;
}

std::string expanded_path_at(const Object& object, const Value& value, std::string_view key) {
  const auto path = text_at(value, key);
  return object.origin.variables ? expand(path, *object.origin.variables).text : path;
}

std::vector<DeployedDirectory> find_argo_directories(const Object& object) {
  const Value& tree = *object.tree;
  const Address spec = object.address.child("spec");
  std::vector<DeployedDirectory> directories;
  const auto add = [&](const Value* source, const Address& address) {
    if (source != nullptr && !text_at(*source, "path").empty())
      directories.push_back(
          {expanded_path_at(object, *source, "path"), address.child("kustomize")});
  };
  const bool is_set = object.kind == "ApplicationSet";
  const Value* application = find_path(tree, is_set ? "spec.template.spec" : "spec");
  if (!object.kind.starts_with("Application") || application == nullptr) return directories;
  const Address application_address = is_set ? spec.child("template").child("spec") : spec;
  add(find_member(*application, "source"), application_address.child("source"));
  std::size_t number = 0;
  for (const Value& source : items_at(*application, "sources"))
    add(&source, application_address.child("sources").child(std::to_string(number++)));
  return directories;
}

}  // namespace

std::vector<DeployedDirectory> find_deployed_directories(const Object& object) {
  const Value& tree = *object.tree;
  const Address spec = object.address.child("spec");
  if (object.kind == "Kustomization" &&
      text_at(tree, "apiVersion").starts_with("kustomize.toolkit.")) {
    // A path of "./" with a source other than flux-system probably means the root of another
    // repository. It is skipped, because it would resolve to the root of this one.
    const auto path = expanded_path_at(object, tree, "spec.path");
    const bool is_elsewhere =
        normalize_path(path).size() <= 1 &&
        text_at_or(tree, "spec.sourceRef.name", "flux-system") != "flux-system";
    std::vector<DeployedDirectory> deployments;
    if (!is_elsewhere) deployments.push_back({.path = path, .options = spec, .is_flux = true});
    return deployments;
  }
  return find_argo_directories(object);
}

std::shared_ptr<const Variables> read_post_build_variables(const Object& deployer,
                                                           std::span<const Object> siblings,
                                                           const Place& root,
                                                           Repository& repository) {
  const auto sources = items_at(*deployer.tree, "spec.postBuild.substituteFrom");
  const auto inline_variables = members_at(*deployer.tree, "spec.postBuild.substitute");
  if (sources.empty() && inline_variables.empty()) return std::make_shared<const Variables>();
  Variables variables{
      .has_braces = true, .unset = Variables::Unset::default_or_empty, .drops_quotes = true};
  for (const Value& source : sources)
    if (!add_substitution_source(source, siblings,
                                 {root.file, 1, deployer.origin.place.namespace_name}, repository,
                                 variables))
      variables.unset = Variables::Unset::unknown;
  // An inline value may itself contain variables, which the parent Kustomization substitutes. They
  // stay unknown if the parent is unknown.
  const Variables unknown{.has_braces = true};
  for (const Member& member : inline_variables) {
    auto value = expand(text_at(member.value, ""),
                        deployer.origin.variables ? *deployer.origin.variables : unknown);
    variables.defined[member.key] =
        value.unknown.empty() ? std::optional(std::move(value.text)) : std::nullopt;
  }
  return std::make_shared<const Variables>(std::move(variables));
}

bool allows_substitution(const Object& object) {
  return std::ranges::none_of(Words{"metadata.labels", "metadata.annotations"}, [&](auto path) {
    return std::ranges::any_of(members_at(*object.tree, path), [](const Member& member) {
      return member.key == "kustomize.toolkit.fluxcd.io/substitute" &&
             text_at(member.value, "") == "disabled";
    });
  });
}

}  // namespace tempo_admission::discovery
