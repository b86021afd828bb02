// The directories that objects of Flux and Argo CD have built, and the variables that Flux fills in
// afterwards. Builds nothing.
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
  std::string path;  // from the root of the repository
  Address options;   // of the mapping with kustomize's keys, which need not exist
  bool is_flux = false;
};

[[nodiscard]] std::vector<DeployedDirectory> find_deployed_directories(const Object& object);

// Without `postBuild` there are none. Its ConfigMaps are among the objects `beside` it, or else
// those nearest to `root`. The values of Secrets stay unknown, because findings would show them.
[[nodiscard]] std::shared_ptr<const Variables> read_post_build_variables(
    const Object& deployer, std::span<const Object> beside, const Place& root,
    Repository& repository);

// False if a label or an annotation keeps Flux from filling in the object's variables.
[[nodiscard]] bool allows_substitution(const Object& object);

}  // namespace tempo_admission::discovery
