// Sources: docs/spec/v1/kustomizations.md of kustomize-controller, and
// kustomize/kustomize_varsub.go of fluxcd/pkg.
#include "discovery/tools/deployments.hpp"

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

void define_all(const ConfigObject& store, Documents& documents, Variables& variables) {
  for (auto entry = store.entries.rbegin(); entry != store.entries.rend(); ++entry) {
    const Value* written =
        entry->layer.address.document ? documents.find(entry->layer.address) : nullptr;
    const auto text = written ? std::optional(text_at(*written, "")) : entry->layer.text;
    const bool is_known = entry->layer.holder == Layer::Holder::plain && !entry->has_variables &&
                          text && !text->starts_with("ENC[");
    variables.defined[entry->key] = is_known ? text : std::nullopt;
  }
}

// Returns whether all its keys are known: one that is not built with the deployer may be patched.
bool add_source(const Value& source, std::span<const Object> beside, const Place& root,
                Repository& repository, Variables& variables) {
  const auto kind = text_at(source, "kind");
  const auto name = text_at(source, "name");
  const auto own = std::ranges::find_if(
      beside, [&](const Object& object) { return object.kind == kind && object.name == name; });
  if (own != beside.end()) {
    define_all(read_config_object(*own, repository.documents), repository.documents, variables);
    return own->origin.gaps.empty();
  }
  if (const ConfigObject* nearest = repository.config_objects.find(kind + '/' + name, root))
    define_all(*nearest, repository.documents, variables);
  return false;
}

std::string path_at(const Object& object, const Value& value, std::string_view key) {
  const auto path = text_at(value, key);
  return object.origin.variables ? expand(path, *object.origin.variables).text : path;
}

std::vector<DeployedDirectory> deployments_of_argo(const Object& object) {
  const Value& tree = *object.tree;
  const Address spec = object.address.below("spec");
  std::vector<DeployedDirectory> all;
  const auto add = [&](const Value* source, const Address& at) {
    if (source != nullptr && !text_at(*source, "path").empty())
      all.push_back({path_at(object, *source, "path"), at.below("kustomize")});
  };
  const bool is_set = object.kind == "ApplicationSet";
  const Value* application = find_path(tree, is_set ? "spec.template.spec" : "spec");
  if (!object.kind.starts_with("Application") || application == nullptr) return all;
  const Address own = is_set ? spec.below("template").below("spec") : spec;
  add(find_member(*application, "source"), own.below("source"));
  std::size_t number = 0;
  for (const Value& source : items_at(*application, "sources"))
    add(&source, own.below("sources").below(std::to_string(number++)));
  return all;
}

}  // namespace

std::vector<DeployedDirectory> find_deployed_directories(const Object& object) {
  const Value& tree = *object.tree;
  const Address spec = object.address.below("spec");
  if (object.kind == "Kustomization" &&
      text_at(tree, "apiVersion").starts_with("kustomize.toolkit.")) {
    // The top of another repository would be taken for that of this one.
    const auto path = path_at(object, tree, "spec.path");
    const bool is_elsewhere =
        normalize_path(path).size() <= 1 &&
        text_at_or(tree, "spec.sourceRef.name", "flux-system") != "flux-system";
    std::vector<DeployedDirectory> deployments;
    if (!is_elsewhere) deployments.push_back({.path = path, .options = spec, .is_flux = true});
    return deployments;
  }
  return deployments_of_argo(object);
}

std::shared_ptr<const Variables> read_post_build_variables(const Object& deployer,
                                                           std::span<const Object> beside,
                                                           const Place& root,
                                                           Repository& repository) {
  const auto sources = items_at(*deployer.tree, "spec.postBuild.substituteFrom");
  const auto written = members_at(*deployer.tree, "spec.postBuild.substitute");
  if (sources.empty() && written.empty()) return std::make_shared<const Variables>();
  Variables variables{
      .has_braces = true, .unset = Variables::Unset::default_or_empty, .drops_quotes = true};
  for (const Value& source : sources)
    if (!add_source(source, beside, {root.file, 1, deployer.origin.place.namespace_name},
                    repository, variables))
      variables.unset = Variables::Unset::unknown;
  const Variables unknown{.has_braces = true};  // whatever deploys the deployer may fill these in
  for (const Member& member : written) {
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
