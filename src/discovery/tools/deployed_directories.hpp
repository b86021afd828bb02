// Finds the directories that Flux and Argo CD objects deploy, and the variables that Flux
// substitutes after the build.
#pragma once

#include <memory>
#include <span>
#include <string>
#include <vector>
#include "discovery/text/object.hpp"
#include "discovery/text/repository.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/discovery/layer.hpp"

namespace tempo_admission::discovery {

struct DeployedDirectory {
  std::string path;  // relative to the repository root
  Address options;   // the mapping with kustomize options, which may not exist
  bool is_flux = false;
};

[[nodiscard]] std::vector<DeployedDirectory> find_deployed_directories(const Object& object);

// Returns the variables from a Flux Kustomization's `postBuild`, which are empty if it has none. A
// `substituteFrom` ConfigMap is looked up first in `siblings`, the objects of the same build, and
// then in the file closest to `root`. Values from Secrets stay unknown, because findings would
// reveal them.
[[nodiscard]] std::shared_ptr<const Variables> read_post_build_variables(
    const Object& deployer, std::span<const Object> siblings, const Place& root,
    Repository& repository);

// Returns false if a label or annotation disables Flux's variable substitution for the object.
[[nodiscard]] bool allows_substitution(const Object& object);

}  // namespace tempo_admission::discovery
