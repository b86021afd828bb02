// Gathers objects as `kustomize build` does, and as Flux and Argo CD do with the directories that
// they deploy. Only files that were examined give objects.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "discovery/object.hpp"
#include "discovery/repository.hpp"

namespace tempo_admission::discovery {

struct Build {
  Place root;  // the outermost kustomization
  std::vector<Object> objects;
};

struct Builds {
  std::vector<Build> all;
  std::set<std::string> used;  // the files that are in a build, or patch one
};

// Builds each kustomization that leads to a release or a container and that nothing includes.
[[nodiscard]] Builds run_kustomize(Repository& repository);

}  // namespace tempo_admission::discovery
